using System.Collections.Concurrent;
using System.Collections.Frozen;
using Approvals.Domain.OutOfOffice;
using Approvals.Domain.People;
using Approvals.Domain.Principals;

namespace Approvals.Application.OutOfOffice;

/// <summary>
/// The approvers who are out of office, as far as this node knows. It knows at once what is set on this node, and a moment later what is set on another
/// one. If it misses a person, the dispatcher makes the delegation before anybody is notified.
/// </summary>
public sealed class OutOfOfficeCache
{
    /// <summary>The name of the reconciler that fills the cache.</summary>
    public const string Name = "out-of-office";

    private readonly Lock gate = new();
    private readonly ConcurrentDictionary<Principal, Person?> delegates = new();

    /// <summary>Whose period was set on this node since the last read began, with the value of <see cref="Changes"/> after it.</summary>
    private readonly Dictionary<Principal, int> setAt = [];

    private volatile FrozenDictionary<Principal, OutOfOfficePeriod> known = FrozenDictionary<Principal, OutOfOfficePeriod>.Empty;
    private int changes;

    /// <summary>How often a period was set on this node.</summary>
    public int Changes => Volatile.Read(ref changes);

    /// <summary>True if nobody has an out-of-office period.</summary>
    public bool IsEmpty => known.Count == 0;

    /// <summary>The delegate, if the person is out of office at that time; otherwise null.</summary>
    public Principal? DelegateOf(Principal person, DateTimeOffset now) => known.GetValueOrDefault(person)?.DelegateAt(now);

    /// <summary>Who has the name of a delegate, or had it last; null if nobody ever had it. It is kept here, because an entity cannot wait for a read.</summary>
    public Person? PersonOf(Principal standIn) => delegates.GetValueOrDefault(standIn);

    /// <summary>Says who a delegate is. Comes before the period that names them.</summary>
    public void Identify(Principal standIn, Person? person) => delegates[standIn] = person;

    /// <summary>Replaces all periods by those that were read from the database.</summary>
    /// <param name="seen">
    /// The value of <see cref="Changes"/> before the database was read. A period that was set on this node since may be newer than what was read,
    /// so it stays.
    /// </param>
    public void Replace(IReadOnlyDictionary<Principal, OutOfOfficePeriod> all, int seen)
    {
        lock (gate)
        {
            foreach (var (person, _) in setAt.Where(entry => entry.Value <= seen).ToList())
                setAt.Remove(person);
            var next = all.Where(entry => !setAt.ContainsKey(entry.Key)).Concat(known.Where(entry => setAt.ContainsKey(entry.Key))).ToFrozenDictionary();
            foreach (var gone in DelegatesOf(known).Except(DelegatesOf(next)))
                delegates.TryRemove(gone, out _);
            known = next;
        }
    }

    /// <summary>Everybody whom these periods name as delegate.</summary>
    public static IEnumerable<Principal> DelegatesOf(IReadOnlyDictionary<Principal, OutOfOfficePeriod> periods) =>
        periods.Values.Select(period => period.DelegatePrincipal).OfType<Principal>().Distinct();

    /// <summary>Sets the period of one person; null removes it.</summary>
    /// <param name="standIn">Who the delegate is; null if nobody ever had the name.</param>
    public void Set(Principal person, OutOfOfficePeriod? period, Person? standIn = null)
    {
        lock (gate)
        {
            setAt[person] = ++changes;
            if (period?.DelegatePrincipal is { } name)
                Identify(name, standIn);
            if (period is null && !known.ContainsKey(person))
                return;
            var all = new Dictionary<Principal, OutOfOfficePeriod>(known);
            all.Remove(person);
            if (period is not null)
                all[person] = period;
            known = all.ToFrozenDictionary();
        }
    }
}
