using Approvals.Domain.NamedPolicies;

namespace Approvals.Application.PolicyNotices;

/// <summary>A notice of a policy change, as one reader sees it in the app.</summary>
public sealed record InAppPolicyNotice(PolicyChangeId Change, PolicyNotice Notice, bool IsRead);
