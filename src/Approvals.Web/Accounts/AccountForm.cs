using Approvals.Api.Accounts;
using Approvals.Application.Accounts;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Authentication.Tokens;
using Approvals.Web.Components;

namespace Approvals.Web.Accounts;

/// <summary>The fields of a person's form, as typed. A person without a local account has only a name and logins.</summary>
/// <param name="Groups">Separated by commas.</param>
public sealed record AccountForm(string Name, IReadOnlyList<string> Roles, string Groups)
{
    public static AccountForm Empty { get; } = new("", RoleNames.Of(InvitationSpec.DefaultRoles), "");

    /// <summary>Null if the form has no such field.</summary>
    public string? DisplayName { get; init; }

    /// <summary>Null if the form has no such field.</summary>
    public string? Manager { get; init; }

    /// <summary>See <see cref="LoginsField"/>. Null if the form has no such field.</summary>
    public string? Logins { get; init; }

    /// <summary>Validation errors by field.</summary>
    public IReadOnlyDictionary<string, string[]> Errors { get; init; } = new Dictionary<string, string[]>(StringComparer.Ordinal);

    public static AccountForm Of(LocalAccount account) => new(account.Name.Name, RoleNames.Of(account.Roles), GroupsField.Text(account.Groups))
    {
        DisplayName = account.DisplayName,
        Manager = account.Manager?.Name,
    };

    public static AccountForm Read(IFormCollection form) => new(
        form["name"].ToString(), [.. form["roles"].OfType<string>()], form["groups"].ToString())
    {
        DisplayName = form["displayName"],
        Manager = form["manager"],
        Logins = form["logins"],
    };

    /// <summary>Returns the form with the errors that need no database.</summary>
    public AccountForm Validate()
    {
        var errors = new ValidationErrors();
        ToBody().Check(errors);
        if (!string.IsNullOrWhiteSpace(Manager) && UserNames.Parse(Manager) is null)
            errors.Add("manager", UserNames.DescribeError(Manager));
        if (LoginsField.FindError(Logins) is { } error)
            errors.Add("logins", error);
        return this with { Errors = errors.ToErrors() };
    }

    /// <param name="manager">Null if the user gets no new manager.</param>
    /// <param name="logins">Null if the logins stay as they are.</param>
    /// <returns>The form with an error, or null if the user can have the manager and the logins.</returns>
    public async Task<AccountForm?> FindConflictAsync(
        LocalAccountService accounts, Principal user, Principal? manager, IReadOnlyList<Principal>? logins, CancellationToken token)
    {
        if (await accounts.FindLoginErrorAsync(user, logins, token) is { } taken)
            return WithError("logins", taken);
        return await accounts.FindManagerErrorAsync(user, manager, token) is { } error ? WithError("manager", error) : null;
    }

    public InvitationBody ToBody() => new(Name, Roles, GroupsField.Names(Groups)) { DisplayName = DisplayName };

    public AccountForm WithError(string field, string message) => this with { Errors = new Dictionary<string, string[]>(StringComparer.Ordinal) { [field] = [message] } };

    public string? ErrorOf(string field) => Errors.TryGetValue(field, out var messages) ? string.Join(' ', messages) : null;
}
