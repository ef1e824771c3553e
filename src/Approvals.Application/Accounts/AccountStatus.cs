namespace Approvals.Application.Accounts;

public enum AccountStatus
{
    /// <summary>The user has not set a password yet.</summary>
    Invited,
    Active,

    /// <summary>Too many sign-in attempts failed. The account must be unlocked or reset.</summary>
    Locked,
    Deactivated,
}
