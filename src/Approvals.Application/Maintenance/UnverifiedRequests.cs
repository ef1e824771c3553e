namespace Approvals.Application.Maintenance;

/// <summary>The requests that keep the state of an older version, because their audit log does not verify.</summary>
/// <param name="FirstId">The oldest of them.</param>
/// <param name="FirstFault">A sentence about the fault of that request.</param>
public sealed record UnverifiedRequests(long Count, Guid FirstId, string FirstFault);
