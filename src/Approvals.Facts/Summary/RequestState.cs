namespace Approvals.Facts.Summary;

/// <summary>The state of a request as people see it.</summary>
public enum RequestState
{
    Pending,
    OnHold,
    Approved,
    Applied,
    Superseded,
    Rejected,
    ChangesRequested,
    Cancelled,
    Expired,
    Revoked,
}
