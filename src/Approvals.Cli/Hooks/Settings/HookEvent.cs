namespace Approvals.Cli.Hooks.Settings;

/// <summary>An event that needs the hook.</summary>
/// <param name="Tools">Names of tools that change something. A matcher must accept all of them. Empty if the event's matcher does not select by tool name.</param>
internal sealed record HookEvent(string Name, params string[] Tools)
{
    /// <summary>Excludes tools that another event already gates. Null selects all tools.</summary>
    public string? Matcher { get; init; }
}
