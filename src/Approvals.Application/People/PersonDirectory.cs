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

    private readonly PersonCache cache = new();

    /// <summary>Names that a person did not get, because somebody else has had them since the credential was issued.</summary>
    private readonly ConcurrentDictionary<(Guid Person, Principal Name), DateTimeOffset> refused = new();

    private DateTimeOffset? position;

    /// <summary>The person of an accepted credential, whose new names are stored.</summary>
    public async ValueTask<Person?> IdentifyAsync(ShownPerson shown, CancellationToken cancellationToken)
    {
        if (shown is not { Issuer: { } issuer, Subject: { } subject })
            return await FindAsync(shown.Name, cancellationToken);
        var person = cache.Find(issuer, subject) ?? await ReadAsync(issuer, subject, cancellationToken);
        if (person is not null && shown.Names.All(name => person.NamesNow.Contains(name)))
            return person;
        return await WithHoldersAsync(person is null || ShowsNewName(person, shown) ? await RecordCredentialAsync(shown, cancellationToken) : person, shown, cancellationToken);
    }

    /// <summary>Who has the name; if nobody has it now, who had it last; null if nobody ever had it. Then the name alone is the person.</summary>
    public ValueTask<Person?> FindAsync(Principal name, CancellationToken cancellationToken) =>
        cache.TryFind(name, out var person) ? new(person) : ReadAsync(name, cancellationToken);

    /// <summary>The same from the database, so that what other nodes have just changed counts too.</summary>
    public async ValueTask<Person?> ReadAsync(Principal name, CancellationToken cancellationToken)
    {
        if (!name.IsUser)
            return null;
        var asked = cache.Version;
        var person = await store.FindAsync(name, cancellationToken);
        cache.Put(name, person, asked);
        return person;
    }

    /// <summary>Stores what a credential or the company's directory shows.</summary>
    /// <param name="known">The person, if the caller knows; null: found by subject or name, or new.</param>
    public async Task<Person> RecordAsync(ShownPerson shown, Guid? known, CancellationToken cancellationToken)
    {
        var asked = cache.Version;
        var recorded = await store.RecordAsync(shown, known, cancellationToken);
        OnWritten(recorded, asked);
        return recorded[0];
    }

    /// <summary>Ends all names and rights of somebody who has left, or gives them back to somebody who has returned.</summary>
    public async Task<Person?> SetActiveAsync(Guid id, bool isActive, CancellationToken cancellationToken)
    {
        var asked = cache.Version;
        var person = await store.SetActiveAsync(id, isActive, cancellationToken);
        if (person is not null)
            OnWritten([person], asked);
        return person;
    }

    /// <summary>Ends all names and rights of somebody who has left, if their user of the directory still has the version.</summary>
    /// <returns>The new version of the user; null if it has another version or is deleted.</returns>
    public async Task<long?> LeaveAsync(Guid id, Guid userId, long version, CancellationToken cancellationToken)
    {
        var asked = cache.Version;
        if (await store.LeaveAsync(id, userId, version, cancellationToken) is not { } left)
            return null;
        OnWritten([left.Person], asked);
        return left.Version;
    }

    /// <summary>Forgets under which names the person with this name is known, unless a pending approval needs it.</summary>
    public async Task EraseAsync(Principal name, CancellationToken cancellationToken)
    {
        if (await ReadAsync(name, cancellationToken) is not { } person)
            return;
        var asked = cache.Version;
        if (await store.EraseAsync(person.Id, cancellationToken) is { } erased)
            OnWritten([erased], asked);
    }

    /// <summary>Reads the changes of other nodes.</summary>
    public async Task RefreshAsync(CancellationToken cancellationToken)
    {
        var asked = cache.Version;
        var changed = await store.ChangedAsync(position, cancellationToken);
        foreach (var person in changed.People)
            cache.Put(person, asked);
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
        if (refused.Count >= PersonCache.Capacity)
            refused.Clear();
        foreach (var name in shown.Names.Except(person.NamesNow))
            refused[(person.Id, name)] = shown.AsOf ?? DateTimeOffset.MinValue;
        // Of somebody who has left only a name may be the same. The directory can still say that it is a successor's.
        if (person.IsActive)
            cache.Link(shown.Issuer!, shown.Subject!, person);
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

    private async ValueTask<Person?> ReadAsync(string issuer, string subject, CancellationToken cancellationToken)
    {
        var asked = cache.Version;
        if (await store.FindAsync(issuer, subject, cancellationToken) is not { } person)
            return null;
        cache.Put(person, asked);
        cache.Link(issuer, subject, person);
        return person;
    }

    private void OnWritten(IReadOnlyList<Person> people, long asked)
    {
        foreach (var person in people)
            cache.Put(person, asked, isWritten: true);
        signals.OnChanged(Name);
    }
}
