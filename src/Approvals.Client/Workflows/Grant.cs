namespace Approvals.Client.Workflows;

/// <summary>The approval that a gate had when a job looked at it. Another job can replace it afterward.</summary>
/// <param name="Round">See <see cref="IRunView.RoundOf"/>.</param>
/// <param name="Sources">The results from which the gate takes its <c>contextFrom</c> values now.</param>
internal sealed record Grant(Job Gate, int Round, JobState.Approved State, IReadOnlyDictionary<string, JobResult> Sources)
{
    public Guid Request { get; } = ApprovalOutput.Of(State.Result).ApprovalId;

    /// <summary>Null if the approval is for what would run now, and before the comparison.</summary>
    public Difference? Difference { get; init; }
}
