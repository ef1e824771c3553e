using Approvals.Application.Reading;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;

namespace Approvals.Web.NamedPolicies;

/// <param name="Pending">The first page of the policy's pending requests.</param>
/// <param name="Blocked">The services with API keys that could use no policy after the deletion.</param>
/// <param name="Limited">The services with API keys that this policy lists, and that could still use another policy.</param>
public sealed record DeletePolicyModel(
    NamedPolicy Policy, ApprovalList Pending, IReadOnlyList<Principal> Blocked, IReadOnlyList<Principal> Limited)
{
    /// <summary>Why a freeze or a schedule prevents the deletion, or null.</summary>
    public string? FreezeObstacle { get; init; }

    /// <summary>True if the operator confirmed the deletion of an earlier version.</summary>
    public bool IsOutdated { get; init; }
}
