namespace Approvals.Application.Reading;

/// <summary>A run that holds its concurrency group, in which a newer request is pending or was approved.</summary>
/// <param name="Id">The ID of the run's request.</param>
/// <param name="Age">The time since the run started.</param>
public sealed record BlockingRun(Guid Id, TimeSpan Age);
