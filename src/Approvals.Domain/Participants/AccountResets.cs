using Approvals.Domain.Principals;

namespace Approvals.Domain.Participants;

/// <summary>
/// How a password reset affects the requests that were created before it. An operator who saw the reset link could have used it to vote in
/// the account's name. A link that was only emailed has no effect.
/// </summary>
public static class AccountResets
{
    /// <summary>The operator who saw the link that replaced the person's password after the request was created, or null.</summary>
    public static Principal? ResetBy(this Approval approval, Person? person) =>
        person?.Account is { } account && account.ResetAt >= approval.CreatedAt ? account.InvitedBy : null;

    /// <summary>True if the person cannot vote because of a reset. On other requests, the vote is accepted and marked.</summary>
    public static bool IsExcludedByReset(this Approval approval, Person? person) =>
        approval.Request.ExcludesResetAccounts && approval.ResetBy(person) is not null;
}
