using System.Collections.Concurrent;
using Approvals.Domain.People;
using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>
/// The people that a node has in memory. Because answers of the database arrive in any order, each comes with the <see cref="Version"/> at which it was asked
/// for. It replaces what was here by then. If something else has arrived since, nobody knows which is newer, so we trust neither and the person is read again.
/// </summary>
internal sealed class PersonCache
{
    public const int Capacity = 100_000;

    private readonly Lock gate = new();
    private readonly ConcurrentDictionary<Guid, Entry> people = new();
    private readonly ConcurrentDictionary<(string Issuer, string Subject), Guid> subjects = new();

    /// <summary>Who has a name, or had it last; null: nobody ever had it.</summary>
    private readonly ConcurrentDictionary<Principal, Guid?> names = new();

    private long version;
    private long clearedAt;

    /// <summary>Grows with each change of a person. Take it before the database is asked.</summary>
    public long Version => Volatile.Read(ref version);

    /// <summary>Null if the database has to be asked.</summary>
    public Person? Find(string issuer, string subject) => subjects.TryGetValue((issuer, subject), out var id) ? Find(id) : null;

    /// <param name="person">Null if nobody ever had the name.</param>
    /// <returns>False if the database has to be asked.</returns>
    public bool TryFind(Principal name, out Person? person)
    {
        var isKnown = names.TryGetValue(name, out var id);
        person = id is { } holder ? Find(holder) : null;
        return isKnown && (id is null || person is not null);
    }

    /// <summary>Takes what was read or written.</summary>
    /// <param name="isWritten">True if this node has changed the person, so that reads that are under way may be older.</param>
    public void Put(Person person, long asked, bool isWritten = false)
    {
        lock (gate)
        {
            var kept = people.GetValueOrDefault(person.Id);
            var isNewest = (kept?.Version ?? clearedAt) <= asked;
            if (kept is not null && AreEqual(kept.Person, person))
            {
                // An equal read gets no new version, because under steady load each would otherwise make the next one late.
                people[person.Id] = kept with { IsSure = kept.IsSure || isNewest, Version = isWritten ? Interlocked.Increment(ref version) : kept.Version };
                return;
            }

            MakeRoom();
            foreach (var held in person.Names.Concat(kept?.Person.Names ?? []))
                names.TryRemove(held.Name, out _);
            if (person.Names.Count == 0)
                Unlink(person.Id);
            people[person.Id] = new Entry(person, Interlocked.Increment(ref version), isNewest);
        }
    }

    /// <summary>Takes who was found by a name, or that nobody was.</summary>
    public void Put(Principal name, Person? person, long asked)
    {
        lock (gate)
        {
            MakeRoom();
            // The name may have gone to anybody who has changed meanwhile.
            var isNewest = version == asked;
            if (person is not null)
                Put(person, asked);
            if (isNewest)
                names[name] = person?.Id;
            else if (names.TryGetValue(name, out var id) && id != person?.Id)
                names.TryRemove(name, out _);
        }
    }

    /// <summary>Notes whose subject this is. A subject stays with its person until an erasure, which leaves a person without names.</summary>
    public void Link(string issuer, string subject, Person person)
    {
        lock (gate)
        {
            if (Find(person.Id) is { } known && AreEqual(known, person))
                subjects[(issuer, subject)] = person.Id;
        }
    }

    private static bool AreEqual(Person one, Person other) =>
        one.IsActive == other.IsActive && one.Names.ToHashSet().SetEquals(other.Names) && (one.Namesakes ?? []).ToHashSet().SetEquals(other.Namesakes ?? []);

    private Person? Find(Guid id) => people.TryGetValue(id, out var entry) && entry.IsSure ? entry.Person : null;

    private void Unlink(Guid person)
    {
        foreach (var (subject, _) in subjects.Where(entry => entry.Value == person))
            subjects.TryRemove(subject, out _);
        foreach (var (name, _) in names.Where(entry => entry.Value == person))
            names.TryRemove(name, out _);
    }

    private void MakeRoom()
    {
        if (people.Count < Capacity && names.Count < Capacity)
            return;
        people.Clear();
        subjects.Clear();
        names.Clear();
        clearedAt = Interlocked.Increment(ref version);
    }

    /// <param name="Person">The answer that arrived last.</param>
    /// <param name="IsSure">False after two different answers of unknown order.</param>
    private sealed record Entry(Person Person, long Version, bool IsSure);
}
