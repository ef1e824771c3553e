namespace Approvals.Web.Accounts;

/// <summary>A change of an account that can take away its votes.</summary>
public enum AccessChange
{
    Reset,
    Deactivation,
}
