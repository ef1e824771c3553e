using Approvals.Domain;

namespace Approvals.Facts.Sources;

/// <summary>What a request's concurrency group knows about the run before it.</summary>
/// <param name="Approval">The request of that run; null if nothing has started, or if the request is no longer stored.</param>
/// <param name="Exists">False if nothing has started in the group.</param>
public sealed record LastRun(Approval? Approval, bool Exists)
{
    public static LastRun None { get; } = new(null, Exists: false);
}
