using Approvals.Api.Accounts;
using Approvals.Application.Accounts;
using Approvals.Http.Authentication.Tokens;
using Approvals.Web.Components;

namespace Approvals.Web.Accounts;

/// <summary>The fields of a local account, as typed.</summary>
/// <param name="Groups">Separated by commas.</param>
public sealed record AccountForm(string Name, IReadOnlyList<string> Roles, string Groups)
{
    public static AccountForm Empty { get; } = new("", RoleNames.Of(InvitationSpec.DefaultRoles), "");

    /// <summary>Null if the form has no such field.</summary>
    public string? DisplayName { get; init; }

    /// <summary>Null if the form has no such field.</summary>
    public string? Manager { get; init; }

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
    };

    public InvitationBody ToBody() => new(Name, Roles, GroupsField.Names(Groups)) { DisplayName = DisplayName };

    public AccountForm WithError(string field, string message) => this with { Errors = new Dictionary<string, string[]>(StringComparer.Ordinal) { [field] = [message] } };

    public string? ErrorOf(string field) => Errors.TryGetValue(field, out var messages) ? string.Join(' ', messages) : null;
}
