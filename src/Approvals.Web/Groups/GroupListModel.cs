using Approvals.Application.People;
using Approvals.Domain.Principals;

namespace Approvals.Web.Groups;

/// <param name="Empty">The groups that a policy names and that have no members, whether they are known or not.</param>
/// <param name="Search">As typed.</param>
/// <param name="Next">The path of the next page, or null on the last page.</param>
public sealed record GroupListModel(
    IReadOnlyList<KnownGroup> Groups, IReadOnlyList<PolicyUse> Uses, IReadOnlyList<Principal> Empty, string Search, string? Next)
{
    /// <summary>The path of the first page, or null on that page.</summary>
    public string? First { get; init; }

    public GroupForm Form { get; init; } = new();

    public IEnumerable<string> PoliciesOf(Principal group) =>
        Uses.Where(use => use.Matches(group)).Select(use => use.Policy).Distinct(StringComparer.Ordinal);
}
