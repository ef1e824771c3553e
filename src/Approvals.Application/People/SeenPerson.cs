using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>A person with the rights that a credential showed.</summary>
public sealed record SeenPerson(UserKey User, KnownRights Rights)
{
    /// <summary>True if the credential only confirms the stored permissions. It then creates no row, so a delayed write cannot undo an erasure.</summary>
    public bool IsRenewal { get; init; }
}
