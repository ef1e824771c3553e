using System.Collections.Frozen;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;

namespace Approvals.Application.Access;

/// <summary>All out-of-office periods, with the identities of their delegates. Entities read them from memory, because an entity cannot wait for a query.</summary>
/// <param name="Delegates">The current or last holder of each delegate's name, and of each name that has a period.</param>
public sealed record OutOfOfficeRules(IReadOnlyDictionary<Principal, OutOfOfficePeriod> Periods, IReadOnlyDictionary<Principal, Person> Delegates)
{
    public static OutOfOfficeRules None { get; } = new(FrozenDictionary<Principal, OutOfOfficePeriod>.Empty, FrozenDictionary<Principal, Person>.Empty);

    public bool IsEmpty => Periods.Count == 0;

    /// <summary>The user's delegate, or null if the user is not out of office at that time.</summary>
    public Principal? DelegateOf(Principal user, DateTimeOffset now) => Periods.GetValueOrDefault(user)?.DelegateAt(now);

    public Person? PersonOf(Principal name) => Delegates.GetValueOrDefault(name);
}
