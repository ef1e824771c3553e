namespace Approvals.Client.Workflows;

/// <summary>What a job knows between the end of its dependencies and its start.</summary>
/// <param name="Dependencies">The results that its handler will get.</param>
internal sealed record Preparation(IReadOnlyDictionary<string, JobResult> Dependencies)
{
    /// <summary>The approvals of all gates that the job depends on, directly or indirectly.</summary>
    public IReadOnlyList<Grant> Grants { get; init; } = [];

    /// <summary>How often the job has made its gates ask again.</summary>
    public int Renewals { get; init; }
}
