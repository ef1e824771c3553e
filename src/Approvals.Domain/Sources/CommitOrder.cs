namespace Approvals.Domain.Sources;

/// <summary>The position of a request's commit relative to the commit of another request.</summary>
public enum CommitOrder
{
    /// <summary>A request has no source, the repositories differ, or unrelated commits have the same time.</summary>
    Unknown,
    Same,
    Ahead,
    Behind,
}
