using Approvals.Domain.NamedPolicies;

namespace Approvals.Web.PolicyEditor;

/// <summary>The overlapping changes that an operator must resolve before the review.</summary>
/// <param name="Start">The version that both edits started from.</param>
public sealed record EditConflict(NamedPolicy Start, NamedPolicy Theirs, NamedPolicy Mine, IReadOnlyList<PolicyOverlap> Overlaps);
