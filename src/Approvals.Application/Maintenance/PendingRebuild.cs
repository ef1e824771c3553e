namespace Approvals.Application.Maintenance;

/// <param name="Name">What is rebuilt, such as <c>search index</c>.</param>
/// <param name="Total">The number of requests to process. Zero if the rebuild has not started or is a single step.</param>
public sealed record PendingRebuild(string Name, long Done, long Total);
