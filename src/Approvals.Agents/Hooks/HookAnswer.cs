namespace Approvals.Agents.Hooks;

/// <param name="Reason">For the model and for people.</param>
public sealed record HookAnswer(HookVerdict Verdict, string Reason)
{
    /// <summary>The comments of the approvers, for agents that do not show the model the reason for an allowed call. Null if there are none.</summary>
    public string? Comment { get; init; }
}
