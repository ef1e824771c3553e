using Approvals.Application.Accounts;
using Approvals.Application.People;
using Approvals.Domain.Principals;

namespace Approvals.Web.Accounts;

/// <summary>A row of the People page.</summary>
/// <param name="OtherNames">The person's other current names.</param>
public sealed record PersonRow(ListedPerson Person, IReadOnlyList<Principal> OtherNames, AccountStatus Status, Roles Roles, IReadOnlyCollection<Principal> Groups)
{
    /// <summary>The last sign-in, or when the newest token was issued. Null if there was none since <see cref="SignedOutAt"/>.</summary>
    public required DateTimeOffset? SignedInAt { get; init; }

    public required DateTimeOffset? SignedOutAt { get; init; }
}
