using Approvals.Domain.NamedPolicies;

namespace Approvals.Application.NamedPolicies;

/// <summary>The result of one step of a replay.</summary>
/// <param name="Examined">The number of requests that were compared.</param>
/// <param name="Skipped">The number of requests that could not be compared, because they are erased or unreadable.</param>
/// <param name="Next">Null after the last step.</param>
public sealed record ReplayBatch(int Examined, int Skipped, IReadOnlyList<ReplayDifference> Differences, ReplayPosition? Next);
