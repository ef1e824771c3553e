using Approvals.Application.Access;
using Approvals.Domain.People;
using Approvals.Domain.Principals;

namespace Approvals.Application.People;

/// <summary>Finds the person behind a credential or a name. Reads go through the <see cref="AccessCache"/> unless stated otherwise.</summary>
public sealed class PersonDirectory(IPersonStore store, AccessCache cache)
{
    public Task<PersonAccess> GetAsync(PersonQuery query) => cache.GetAsync(AccessScope.People, query, () => store.LoadAsync(query, CancellationToken.None));

    /// <summary>Reads the database, so the result includes changes that other nodes have just committed.</summary>
    public async Task<PersonAccess> ReadAsync(PersonQuery query, CancellationToken cancellationToken) => (await store.LoadAsync(query, cancellationToken)).Value;

    /// <summary>The current or last holder of the name, or null if no person ever had it.</summary>
    public async ValueTask<Person?> FindAsync(Principal name, CancellationToken cancellationToken) =>
        name.IsUser ? (await GetAsync(new PersonQuery(name)).WaitAsync(cancellationToken)).Person : null;

    /// <summary>A current name of the active person who has this login, or null if there is none.</summary>
    public async ValueTask<Principal?> FindLoginOwnerAsync(Principal login, CancellationToken cancellationToken)
    {
        var access = await GetAsync(new PersonQuery(login) { IsLogin = true }).WaitAsync(cancellationToken);
        return access.Person?.NamesNow.FirstOrDefault();
    }

    /// <summary>Stores the person and the names that a credential shows for the first time.</summary>
    /// <param name="known">The result of <paramref name="query"/> before this call.</param>
    /// <returns>The result of the query afterward, including the aliases that the credential shows.</returns>
    public async ValueTask<PersonAccess> IdentifyAsync(ShownPerson claims, PersonQuery query, PersonAccess known, CancellationToken cancellationToken)
    {
        if (query.Subject is null || (known.Person is { } current && claims.Names.All(current.NamesNow.Contains)))
            return known;
        var (access, person) = (known, known.Person);
        if (person is null || await GainsNameAsync(person, claims, cancellationToken))
        {
            var recorded = await store.RecordAsync(claims, known: null, cancellationToken);
            await cache.CommittedAsync();
            access = await GetAsync(query);
            // The store does not link a new subject to a deactivated person, so the query cannot find that person.
            person = access.Person ?? recorded[0];
        }

        return access with { Person = await WithCredentialAliasesAsync(person, claims, cancellationToken) };
    }

    /// <summary>Removes the links between a person's names, unless a pending approval needs them. Call this as the last step of an erasure.</summary>
    public async Task EraseAsync(Principal name, CancellationToken cancellationToken)
    {
        if ((await ReadAsync(new PersonQuery(name), cancellationToken)).Person is { } person)
            await store.EraseAsync(person.Id, cancellationToken);
        await cache.CommittedAsync();
    }

    /// <summary>True if storing the claims would give the person a name. A credential cannot take a name that changed hands after it was issued.</summary>
    private async ValueTask<bool> GainsNameAsync(Person person, ShownPerson claims, CancellationToken cancellationToken)
    {
        if (!person.IsActive)
            return false;
        foreach (var name in claims.Names.Except(person.NamesNow))
        {
            var latest = (await FindAsync(name, cancellationToken))?.Names.Where(held => held.Name == name).MaxBy(held => held.Since);
            if (latest is null || claims.AsOf > (latest.Until ?? latest.Since))
                return true;
        }

        return false;
    }

    /// <summary>A credential that shows another person's name may be a second account of that person, or of an earlier holder of the name.</summary>
    private async ValueTask<Person> WithCredentialAliasesAsync(Person person, ShownPerson claims, CancellationToken cancellationToken)
    {
        foreach (var name in claims.Names.Except(person.NamesNow))
        {
            if (await FindAsync(name, cancellationToken) is { } holder && holder.Id != person.Id)
                person = person with { Aliases = [.. person.Aliases ?? [], new Alias(holder.Id, name, DateTimeOffset.MaxValue), .. holder.Aliases?.Where(earlier => earlier.Name == name) ?? []] };
        }

        return person;
    }
}
