using System.Collections.Concurrent;
using Approvals.Application.Changes;
using Approvals.Domain.People;
using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>
/// Says who is behind a credential or a name. What was read stays in memory until it changes, so a request reads the database only when its credential
/// shows something new. This node knows its own changes at once, and those of others when <see cref="RefreshAsync"/> is called.
/// </summary>
public sealed class PersonDirectory(IPersonStore store, IReconcileSignals signals)
{
    /// <summary>The name of the reconciler that reads the changes of other nodes.</summary>
    public const string Name = "names";

    private const int MaxKnown = 100_000;

    private readonly ConcurrentDictionary<Guid, Person> people = new();

    private readonly ConcurrentDictionary<(string Issuer, string Subject), Guid> subjects = new();

    /// <summary>Who has a name, or had it last; null: nobody ever had it.</summary>
    private readonly ConcurrentDictionary<Principal, Guid?> names = new();

    /// <summary>Names that a person did not get, because somebody else has had them since the credential was issued.</summary>
    private readonly ConcurrentDictionary<(Guid Person, Principal Name), DateTimeOffset> refused = new();

    private readonly Dictionary<Guid, DateTimeOffset> applied = [];

    /// <summary>Counts the changes. What was read before a change is not kept, because it may be older.</summary>
    private int changes;

    private DateTimeOffset? position;

    /// <summary>The person of an accepted credential, whose new names are stored.</summary>
    public async ValueTask<Person?> IdentifyAsync(ShownPerson shown, CancellationToken cancellationToken)
    {
        if (shown is not { Issuer: { } issuer, Subject: { } subject })
            return await FindAsync(shown.Name, cancellationToken);
        if (!subjects.TryGetValue((issuer, subject), out var id) || !people.TryGetValue(id, out var person))
        {
            var before = Volatile.Read(ref changes);
            person = await store.FindAsync(issuer, subject, cancellationToken);
            if (person is not null && Keep(person, before))
                subjects[(issuer, subject)] = person.Id;
        }

        if (person is not null && shown.Names.All(name => person.NamesNow.Contains(name)))
            return person;
        return await WithHoldersAsync(person is null || ShowsNewName(person, shown) ? await RecordCredentialAsync(shown, cancellationToken) : person, shown, cancellationToken);
    }

    /// <summary>Who has the name; if nobody has it now, who had it last; null if nobody ever had it. Then the name alone is the person.</summary>
    public async ValueTask<Person?> FindAsync(Principal name, CancellationToken cancellationToken)
    {
        if (!name.IsUser)
            return null;
        if (names.TryGetValue(name, out var id) && (id is null || people.ContainsKey(id.Value)))
            return id is { } known ? people.GetValueOrDefault(known) : null;
        var before = Volatile.Read(ref changes);
        var person = await store.FindAsync(name, cancellationToken);
        if (person is null || Keep(person, before))
            names[name] = person?.Id;
        // A change that came meanwhile has not removed what was not there yet.
        if (before != Volatile.Read(ref changes))
            names.TryRemove(name, out _);
        return person;
    }

    /// <summary>Stores what a credential or the company's directory shows.</summary>
    /// <param name="known">The person, if the caller knows; null: found by subject or name, or new.</param>
    public async Task<Person> RecordAsync(ShownPerson shown, Guid? known, CancellationToken cancellationToken)
    {
        var recorded = await store.RecordAsync(shown, known, cancellationToken);
        foreach (var person in recorded)
            Apply(person, isActive: true);
        signals.OnChanged(Name);
        return recorded[0];
    }

    /// <summary>Ends all names and rights of somebody who has left, or gives them back to somebody who has returned.</summary>
    public async Task<Person?> SetActiveAsync(Guid id, bool isActive, CancellationToken cancellationToken)
    {
        var person = await store.SetActiveAsync(id, isActive, cancellationToken);
        if (person is not null)
            Apply(person, isActive: false);
        signals.OnChanged(Name);
        return person;
    }

    /// <summary>Ends all names and rights of somebody who has left, if their user of the directory still has the version.</summary>
    /// <returns>The new version of the user; null if it has another version or is deleted.</returns>
    public async Task<long?> LeaveAsync(Guid id, Guid userId, long version, CancellationToken cancellationToken)
    {
        if (await store.LeaveAsync(id, userId, version, cancellationToken) is not { } left)
            return null;
        Apply(left.Person, isActive: false);
        signals.OnChanged(Name);
        return left.Version;
    }

    /// <summary>Forgets under which names the person with this name is known, unless a pending approval needs it.</summary>
    public async Task EraseAsync(Principal name, CancellationToken cancellationToken)
    {
        if (await FindAsync(name, cancellationToken) is not { } person || await store.EraseAsync(person.Id, cancellationToken) is not { } erased)
            return;
        Apply(erased, isActive: false);
        foreach (var held in person.Names)
            names.TryRemove(held.Name, out _);
        signals.OnChanged(Name);
    }

    /// <summary>Reads the changes of other nodes.</summary>
    public async Task RefreshAsync(CancellationToken cancellationToken)
    {
        var changed = await store.ChangedAsync(position, cancellationToken);
        foreach (var (person, at) in changed.People)
        {
            // A change is read several times, because another may be committed late.
            if (applied.GetValueOrDefault(person.Id) != at)
                Apply(person, isActive: false);
            applied[person.Id] = at;
        }

        foreach (var old in applied.Where(entry => entry.Value < changed.Position).Select(entry => entry.Key).ToList())
            applied.Remove(old);
        position = changed.Position;
    }

    /// <summary>
    /// True if the credential shows a name that the person has not. A name that the person has lost is no reason to write, unless the credential is newer, and
    /// neither is one that an equally old credential did not get.
    /// </summary>
    private bool ShowsNewName(Person person, ShownPerson shown) => person.IsActive && shown.Names.Any(name =>
        !person.NamesNow.Contains(name) && !(refused.TryGetValue((person.Id, name), out var asOf) && (shown.AsOf ?? DateTimeOffset.MinValue) <= asOf));

    private async ValueTask<Person> RecordCredentialAsync(ShownPerson shown, CancellationToken cancellationToken)
    {
        var person = await RecordAsync(shown, known: null, cancellationToken);
        foreach (var name in shown.Names.Except(person.NamesNow))
            refused[(person.Id, name)] = shown.AsOf ?? DateTimeOffset.MinValue;
        // Of somebody who has left only a name may be the same. The directory can still say that it is a successor's.
        if (person.IsActive)
            subjects[(shown.Issuer!, shown.Subject!)] = person.Id;
        return person;
    }

    /// <summary>A credential that shows a name of somebody else may be the second account of that one, for as long as it is used, and of those who had the name before.</summary>
    private async ValueTask<Person> WithHoldersAsync(Person person, ShownPerson shown, CancellationToken cancellationToken)
    {
        var shared = person;
        foreach (var name in shown.Names.Except(person.NamesNow))
        {
            if (await FindAsync(name, cancellationToken) is not { } holder || holder.Id == person.Id)
                continue;
            shared = shared with
            {
                Namesakes = [.. shared.Namesakes ?? [], new Namesake(holder.Id, name, DateTimeOffset.MaxValue), .. holder.Namesakes?.Where(earlier => earlier.Name == name) ?? []],
                SharedNames = [.. shared.SharedNames ?? [], name],
            };
        }

        return shared;
    }

    /// <summary>Replaces what is known of a person, who may have lost a name, gained one, left or been erased.</summary>
    private void Apply(Person person, bool isActive)
    {
        Interlocked.Increment(ref changes);
        if (person.Names.Count == 0)
            people.TryRemove(person.Id, out _);
        else if (isActive || people.ContainsKey(person.Id))
            people[person.Id] = person;
        foreach (var held in person.Names)
            names.TryRemove(held.Name, out _);
    }

    /// <returns>False if the person is not kept, because a change came while this was read.</returns>
    private bool Keep(Person person, int before)
    {
        if (people.Count >= MaxKnown || names.Count >= MaxKnown)
            Forget();
        if (before == Volatile.Read(ref changes))
            people.TryAdd(person.Id, person);
        return people.ContainsKey(person.Id);
    }

    private void Forget()
    {
        people.Clear();
        subjects.Clear();
        names.Clear();
        refused.Clear();
    }
}
