using Approvals.Application.Accounts;
using Approvals.Domain.Principals;
using Approvals.Http.Authentication.Tokens;

namespace Approvals.Web.Accounts;

internal static class AccountText
{
    public static string PathOf(Principal name) => "/people/account" + QueryString.Create("name", name.Text);

    public static string Of(Roles roles) => roles == Roles.None ? "none" : string.Join(", ", RoleNames.Of(roles));

    public static string Of(IReadOnlyCollection<Principal> groups) => groups.Count == 0 ? "none" : string.Join(", ", groups.Select(group => group.Name).Order(StringComparer.Ordinal));

    public static string Of(AccountChangeType type) => type switch
    {
        AccountChangeType.Invited => "Invitation link created",
        AccountChangeType.ResetRequested => "Reset link created",
        AccountChangeType.Activated => "Invitation accepted",
        AccountChangeType.Reset => "Password reset",
        AccountChangeType.PasswordChanged => "Password changed",
        AccountChangeType.Edited => "Account edited",
        AccountChangeType.InvitedByEmail => "Invitation by email",
        AccountChangeType.ResetRequestedByEmail => "Reset link by email",
        AccountChangeType.EmailFailed => "Email failed, link revoked",
        AccountChangeType.Recovered => "Password reset with Forgot password",
        AccountChangeType.Unlocked => "Unlocked",
        AccountChangeType.Deactivated => "Deactivated",
        _ => "Merged into an SSO or SCIM user",
    };
}
