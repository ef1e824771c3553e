namespace Approvals.Domain.Principals;

/// <summary>How a local account got its password. The operator who issued the link could have used it, so votes record that operator.</summary>
/// <param name="InvitedBy">The operator who issued the last link that was used.</param>
/// <param name="ResetAt">When that link replaced an earlier password. Null for a first password, and if the last link was emailed.</param>
public sealed record AccountOrigin(Principal InvitedBy, DateTimeOffset? ResetAt);
