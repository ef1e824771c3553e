using Approvals.Domain.NamedPolicies;
using Approvals.Web.Rendering;

namespace Approvals.Web.PolicyEditor;

/// <summary>What an operator sees before saving a draft.</summary>
/// <param name="Digest">Identifies the draft, so that only a reviewed draft is saved.</param>
public sealed record PolicyReview(NamedPolicy Draft, string Digest, IReadOnlyList<PolicyWarning> Warnings, Part<ReplaySummary> Replay);
