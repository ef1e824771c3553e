namespace Approvals.Agents.Hooks;

/// <summary>How a command answers an agent. An HTTP hook gets the output alone.</summary>
/// <param name="Output">For standard output.</param>
/// <param name="ExitCode">2 blocks the call, for all agents that look at the exit code.</param>
/// <param name="Error">For standard error.</param>
public sealed record HookReply(string Output, int ExitCode = 0, string Error = "")
{
    public const int Blocked = 2;

    /// <summary>For an event that asks nothing.</summary>
    public static HookReply Nothing { get; } = new("{}");
}
