using System.ComponentModel.DataAnnotations;
using Approvals.Api.Keys;
using Approvals.Application.Accounts;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Authentication.Tokens;
using Approvals.Http.Binding;

namespace Approvals.Api.Accounts;

/// <summary>The request for an invitation link.</summary>
/// <param name="Name">The account acts as <c>user:NAME</c>.</param>
/// <param name="Roles">Null keeps the roles of an existing account, and gives a new account requester and approver.</param>
/// <param name="Groups">Null keeps the groups of an existing account.</param>
public sealed record InvitationBody([property: Required] string? Name, IReadOnlyList<string?>? Roles, IReadOnlyList<string?>? Groups) : IRequestBody
{
    /// <summary>The full name. Null keeps the full name of an existing account.</summary>
    public string? DisplayName { get; init; }

    /// <summary>True emails the link to the user instead of returning it.</summary>
    public bool? Send { get; init; }

    public void Check(ValidationErrors errors)
    {
        if (UserNames.Parse(Name) is null)
            errors.Add("name", UserNames.DescribeError(Name));
        if (FullNames.FindError(DisplayName?.Trim() ?? "") is { } error)
            errors.Add("displayName", error);
        KeyBody.CheckPermissions(errors, Roles, Groups);
    }

    /// <summary>Call this only after <see cref="Check"/> has found no errors.</summary>
    public InvitationSpec ToSpec() => new(UserNames.Parse(Name)!, ParseRoles(Roles), ParseGroups(Groups))
    {
        DisplayName = string.IsNullOrWhiteSpace(DisplayName) ? null : DisplayName.Trim(),
    };

    internal static Roles? ParseRoles(IReadOnlyList<string?>? names) =>
        names?.Aggregate(Domain.Principals.Roles.None, (all, role) => all | RoleNames.Find(role!)!.Value);

    internal static IReadOnlyList<Principal>? ParseGroups(IReadOnlyList<string?>? names) =>
        names?.Select(group => Principal.Group(KeyBody.NameOf(group!))).Distinct().ToList();
}
