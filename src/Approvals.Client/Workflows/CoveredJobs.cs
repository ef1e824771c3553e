namespace Approvals.Client.Workflows;

/// <summary>The jobs of one handler that an approval covers.</summary>
internal sealed record CoveredJobs(IReadOnlyList<Job> Remaining, IReadOnlyList<Job> Finished);
