namespace Approvals.Web.Accounts;

/// <param name="MayChange">False if the operator must sign in again before inviting anyone.</param>
public sealed record InviteModel(AccountForm Form, bool MayChange)
{
    public string? Error { get; init; }
}
