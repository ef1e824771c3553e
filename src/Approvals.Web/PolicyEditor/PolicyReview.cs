using Approvals.Domain.NamedPolicies;
using Approvals.Web.Rendering;

namespace Approvals.Web.PolicyEditor;

/// <summary>What an operator sees before saving a draft.</summary>
public sealed record PolicyReview(NamedPolicy Draft, IReadOnlyList<PolicyWarning> Warnings, Part<ReplaySummary> Replay)
{
    /// <summary>See <see cref="UnboundRequesters"/>.</summary>
    public IReadOnlyList<string> Unbound { get; init; } = [];
}
