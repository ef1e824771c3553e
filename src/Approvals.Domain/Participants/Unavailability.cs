namespace Approvals.Domain.Participants;

/// <summary>Why a user whom a request names cannot vote on it.</summary>
public enum Unavailability
{
    /// <summary>The user was deactivated, or the name has passed to someone else.</summary>
    Left,

    /// <summary>Nobody has the name.</summary>
    NoAccount,
    NoApproverRole,

    /// <summary>The request excludes the account, because an operator has reset it.</summary>
    Reset,
}
