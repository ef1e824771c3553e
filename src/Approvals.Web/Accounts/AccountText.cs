using Approvals.Application.Accounts;
using Approvals.Application.People;
using Approvals.Domain.Principals;
using Approvals.Http.Authentication.Tokens;
using Approvals.Web.Components;

namespace Approvals.Web.Accounts;

internal static class AccountText
{
    /// <summary>What happens to a link that needs a second person's approval.</summary>
    public static string NextStep(bool isEmailed) =>
        isEmailed ? "The link is emailed as soon as it's approved." : "The link is created when you apply the approved request.";

    public const string SignOutEffect = "All of this person's sessions and tokens are revoked. "
        + "They can sign in again unless you first deactivate their account, here or in your identity provider.";

    private const Roles AllRoles = Roles.Requester | Roles.Approver | Roles.Auditor | Roles.Operator;

    public static string PathOf(Principal name) => "/people/account" + QueryString.Create("name", name.Text);

    /// <summary>The account's page with the link that the operator has just created, for as long as that link is valid.</summary>
    public static string PathToLink(Principal name) => PathOf(name) + "&link=new";

    /// <summary>The name keeps its prefix only if it could otherwise be read as another principal.</summary>
    public static string DataPathOf(Principal name) =>
        "/people/data" + QueryString.Create("name", name.Name.Contains(':', StringComparison.Ordinal) ? name.Text : name.Name);

    public static string Of(Roles roles) => OfRoles(RoleNames.Of(roles));

    public static string OfRoles(IReadOnlyCollection<string> roles) => string.Join(", ", roles) switch
    {
        "" => "None",
        _ when roles.Distinct(StringComparer.Ordinal).Count() == RoleNames.Of(AllRoles).Count => "All roles",
        var list => char.ToUpperInvariant(list[0]) + list[1..],
    };

    public static List<Principal> Sorted(IEnumerable<Principal> groups) => [.. groups.OrderBy(group => group.Name, StringComparer.Ordinal)];

    public static string Of(PersonSource source) =>
        source is PersonSource.Sso or PersonSource.Scim ? source.ToString().ToUpperInvariant() : source.ToString();

    public static Tone ToneOf(AccountStatus status) => status switch
    {
        AccountStatus.Active => Tone.Good,
        AccountStatus.Invited => Tone.Info,
        AccountStatus.Locked => Tone.Bad,
        _ => Tone.Neutral,
    };

    public static string Of(AccountChangeType type) => type switch
    {
        AccountChangeType.Invited => "Invitation link created",
        AccountChangeType.ResetRequested => "Reset link created",
        AccountChangeType.Activated => "Invitation accepted",
        AccountChangeType.Reset => "Password reset",
        AccountChangeType.PasswordChanged => "Password changed",
        AccountChangeType.Edited => "Account edited",
        AccountChangeType.InvitedByEmail => "Invitation emailed",
        AccountChangeType.ResetRequestedByEmail => "Reset link emailed",
        AccountChangeType.EmailFailed => "Email failed, link revoked",
        AccountChangeType.Recovered => "Forgotten password reset",
        AccountChangeType.PasskeyAdded => "Passkey added",
        AccountChangeType.PasskeyRenamed => "Passkey renamed",
        AccountChangeType.PasskeyRemoved => "Passkey removed",
        AccountChangeType.Unlocked => "Unlocked",
        AccountChangeType.Deactivated => "Deactivated",
        _ => "Merged into an SSO or SCIM user",
    };
}
