using System.Collections.Concurrent;
using System.Collections.Frozen;
using Approvals.Application.Access;
using Approvals.Application.Callers;
using Approvals.Application.People;
using Approvals.Domain.People;
using Approvals.Domain.Principals;

namespace Approvals.Testing;

/// <summary>Keeps people in memory, as the databases keep them in their tables.</summary>
public sealed class MemoryPersonStore(Func<DateTimeOffset> now) : IPersonStore
{
    private readonly Dictionary<Guid, Person> people = [];
    private readonly Dictionary<(string Issuer, string Subject), Guid> subjects = [];

    public MemoryAccessStore Versions { get; } = new();

    /// <summary>Sign-out times by name digest.</summary>
    public ConcurrentDictionary<string, DateTimeOffset> SignedOut { get; } = new(StringComparer.Ordinal);

    public ConcurrentDictionary<Principal, FrozenSet<Principal>> DirectoryGroups { get; } = new();

    public int Writes { get; private set; }

    public int Reads { get; private set; }

    public PersonDirectory NewDirectory() => new(this, Versions.NewCache());

    public Task<IReadOnlyList<Person>> RecordAsync(ShownPerson shown, Guid? known, CancellationToken cancellationToken)
    {
        Writes++;
        Versions.Change(AccessScope.People);
        var issuer = shown.Issuer ?? "";
        known ??= subjects.Where(entry => entry.Key.Subject == shown.Subject && (entry.Key.Issuer == issuer || entry.Key.Issuer.Length == 0 || issuer.Length == 0))
            .OrderByDescending(entry => entry.Key.Issuer == issuer).Select(entry => (Guid?)entry.Value).FirstOrDefault();
        NameRecord[] records = [.. from person in people.Values
                                   from held in person.Names
                                   where shown.Names.Contains(held.Name)
                                   let isSomebodyElse = subjects.Any(entry => entry.Value == person.Id && entry.Key.Issuer == issuer && entry.Key.Subject != shown.Subject)
                                   select new NameRecord(person.Id, held, isSomebodyElse, HasLeft: !person.IsActive)];
        var changes = NameChanges.Of(shown, known, records, Guid.NewGuid(), now());
        var found = people.GetValueOrDefault(changes.Person) ?? new Person(changes.Person, []);
        people[found.Id] = found;
        if (shown.Subject is { } subject && (found.IsActive || known is not null))
            subjects.TryAdd((issuer, subject), found.Id);
        var others = records.Where(record => record.Person != changes.Person && changes.Reused.Contains(record.Held.Name)).Select(record => record.Person).Distinct().ToList();
        if (found.IsActive)
        {
            foreach (var other in others)
            {
                people[other] = people[other] with
                {
                    Names = [.. people[other].Names.Select(held => held.Until is null && changes.Taken.Contains(held.Name) ? held with { Until = now() } : held)],
                };
            }

            people[found.Id] = found with { Names = [.. found.Names, .. changes.Begun] };
        }

        return Task.FromResult<IReadOnlyList<Person>>([.. others.Prepend(found.Id).Select(id => WithAliases(people[id]))]);
    }

    public Task<Versioned<PersonAccess>> LoadAsync(PersonQuery query, CancellationToken cancellationToken)
    {
        Reads++;
        var token = Versions.TokenOf(AccessScope.People);
        var found = query is { Issuer: { } issuer, Subject: { } subject }
            ? subjects.TryGetValue((issuer, subject), out var id) ? people[id] : null
            : people.Values.Where(person => person.Names.Any(held => held.Name == query.Name)).MaxBy(person => person.Names.Where(held => held.Name == query.Name).Max(held => held.Since));
        if (query.IsLogin)
            found = people.Values.SingleOrDefault(person => person.Logins?.Contains(query.Name) == true);
        var permissions = SignedOut.TryGetValue(SignOuts.DigestOf(query.Name), out var at) ? new KnownPerson(SignOuts.RightsAfter(at), TimeSpan.Zero, at) : null;
        return Task.FromResult(new Versioned<PersonAccess>(
            token, new(found is null ? null : WithAliases(found), DirectoryGroups.GetValueOrDefault(query.Name), permissions, permissions?.SignedOutAt)));
    }

    public void Deactivate(Guid id)
    {
        people[id] = people[id] with { IsActive = false, Names = [.. people[id].Names.Select(held => held with { Until = held.Until ?? now() })] };
        Versions.Change(AccessScope.People);
    }

    public Task<Person?> EraseAsync(Guid id, CancellationToken cancellationToken) => throw new NotSupportedException();

    private Person WithAliases(Person person)
    {
        Alias[] aliases = [.. from own in person.Names
                                   from other in people.Values
                                   from held in other.Names
                                   where other.Id != person.Id && held.Name == own.Name
                                   select new Alias(other.Id, own.Name, (held.Since < own.Since ? held.Until : own.Until) ?? now())];
        return aliases.Length == 0 ? person : person with { Aliases = aliases };
    }
}
