using Approvals.Domain.NamedPolicies;

namespace Approvals.Api.NamedPolicies;

/// <summary>One batch of a policy replay.</summary>
/// <param name="Examined">The number of requests that this batch compared.</param>
/// <param name="Skipped">The number of erased or unreadable requests in this batch.</param>
/// <param name="NextCursor">Null after the last batch.</param>
public sealed record ReplayPage(int Examined, int Skipped, IReadOnlyList<ReplayDifference> Items, string? NextCursor)
{
    /// <summary>The fields in which the draft differs from the policy in force, even if no past request is affected.</summary>
    public required IReadOnlyList<string> ChangedFields { get; init; }

    /// <summary>The changed fields whose effect the replay does not fully simulate.</summary>
    public required IReadOnlyList<string> NotSimulated { get; init; }
}
