using Approvals.Application.People;
using Approvals.Domain.Principals;

namespace Approvals.Web.Groups;

internal static class GroupText
{
    /// <summary>The name is in the query, because it can contain slashes.</summary>
    public static string PathOf(Principal group) => "/groups/members" + QueryString.Create("group", group.Name);

    public static string Of(GroupSource source) => source switch
    {
        GroupSource.Scim => "SCIM",
        GroupSource.Local => "Local",
        _ => "Sign-in or token",
    };

    /// <param name="roles">Values of <see cref="PolicyUse.Role"/>.</param>
    public static string OfRoles(IEnumerable<string> roles)
    {
        var list = string.Join(", ", roles.Distinct(StringComparer.Ordinal).Select(role => role.TrimEnd('s')));
        return char.ToUpperInvariant(list[0]) + list[1..];
    }

    /// <summary>Why a member cannot vote or get full notifications; null if nothing is in the way.</summary>
    public static string? LimitOf(Member member) => member switch
    {
        { IsInvited: true } => "Invited",
        { CanApprove: false } => "No approver role",
        { IsStale: true } => "Must sign in again",
        _ => null,
    };
}
