using Approvals.Api.Accounts;
using Approvals.Api.Keys;
using Approvals.Application.Accounts;
using Approvals.Application.Protection;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Binding;

namespace Approvals.Api.Membership;

/// <summary>The changes to a person. A member that is absent or null keeps its value.</summary>
/// <remarks>Only the logins apply to SSO and SCIM users.</remarks>
public sealed record PersonPatch : IRequestBody
{
    public const int MaxLogins = 20;

    /// <summary>The full name. An empty string removes it.</summary>
    public string? DisplayName { get; init; }

    /// <summary>All of the account's roles.</summary>
    public IReadOnlyList<string?>? Roles { get; init; }

    /// <summary>All of the account's groups.</summary>
    public IReadOnlyList<string?>? Groups { get; init; }

    /// <summary>The manager's user name. An empty string removes the manager.</summary>
    public string? Manager { get; init; }

    /// <summary>All of the person's names on other platforms, such as GitHub. An empty list removes them.</summary>
    public IReadOnlyList<string?>? Logins { get; init; }

    /// <summary>False deactivates the account. True invites a deactivated account again.</summary>
    public bool? Active { get; init; }

    internal bool EditsAccount => DisplayName is not null || Roles is not null || Groups is not null || Manager is not null;

    internal bool HasEdits => EditsAccount || Logins is not null;

    public void Check(ValidationErrors errors)
    {
        if (FullNames.FindError(DisplayName?.Trim() ?? "") is { } error)
            errors.Add("displayName", error);
        KeyBody.CheckPermissions(errors, Roles, Groups);
        if (!string.IsNullOrWhiteSpace(Manager) && UserNames.Parse(Manager) is null)
            errors.Add("manager", UserNames.DescribeError(Manager));
        errors.Add("logins", $"A person can have at most {MaxLogins} logins.", when: Logins?.Count > MaxLogins);
        foreach (var (index, login) in (Logins ?? []).Take(MaxLogins).Index())
        {
            if (ParseLogin(login) is null)
                errors.Add($"logins[{index}]", Principal.DescribeError("user:" + login, "Enter one login, such as annlee-acme."));
        }
    }

    /// <summary>Call this only after <see cref="Check"/> has found no errors.</summary>
    /// <returns>Null if the logins stay as they are.</returns>
    public ProtectedCall.SetLogins? ToLoginChange(Principal person) =>
        Logins is null ? null : new(person, [.. Logins.Select(login => ParseLogin(login)!).Distinct()]);

    /// <summary>Call this only after <see cref="Check"/> has found no errors.</summary>
    public LocalAccount ApplyTo(LocalAccount account)
    {
        var edited = account with
        {
            Roles = InvitationBody.ParseRoles(Roles) ?? account.Roles,
            Groups = InvitationBody.ParseGroups(Groups) ?? account.Groups,
        };
        if (DisplayName is not null)
            edited = edited with { DisplayName = string.IsNullOrWhiteSpace(DisplayName) ? null : DisplayName.Trim() };
        if (Manager is not null)
            edited = edited with { Manager = UserNames.Parse(Manager) };
        return edited;
    }

    /// <summary>Platforms show a login as <c>@name</c>, but report it without the sign. A comma would join two logins.</summary>
    public static Principal? ParseLogin(string? login) =>
        login is null || login.Contains(',', StringComparison.Ordinal) ? null : UserNames.Parse(login.TrimStart('@'));
}
