namespace Approvals.Application.Accounts;

public enum AcceptResult
{
    Accepted,

    /// <summary>The link is unknown, has expired, or was used or replaced.</summary>
    InvalidLink,
    NameTaken,
}
