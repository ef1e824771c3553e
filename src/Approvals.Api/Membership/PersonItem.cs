using Approvals.Domain.Principals;

namespace Approvals.Api.Membership;

/// <param name="Source">One of <c>local</c>, <c>scim</c>, <c>sso</c> and <c>token</c>.</param>
/// <param name="Status">One of <c>active</c>, <c>invited</c> and <c>deactivated</c>.</param>
public sealed record PersonItem(
    Principal Name, string? DisplayName, string Source, string Status, IReadOnlyList<string> Roles, IReadOnlyList<Principal> Groups)
{
    /// <summary>The person's names on other platforms.</summary>
    public required IReadOnlyList<string> Logins { get; init; }
}
