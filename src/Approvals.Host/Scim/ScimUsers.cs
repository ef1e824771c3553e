using System.Text.Json.Nodes;
using Approvals.Application.People;
using Approvals.Application.Preferences;
using Approvals.Application.Scim;
using Approvals.Domain.People;
using Approvals.Domain.Principals;
using Approvals.Host.Auth.Sessions;

namespace Approvals.Host.Scim;

/// <summary>Creates, changes and removes the people of the company's directory, and says who has left.</summary>
internal sealed class ScimUsers(
    IDirectoryUserStore store, PersonDirectory people, IPersonStore persons, PersonSignOut signOut, DirectoryGroups groups, PreferenceService preferences, TimeProvider time,
    ILogger<ScimUsers> log)
{
    public const string Kind = "user";

    /// <summary>Who signs people out, for the log.</summary>
    private static readonly Caller Directory = new(Principal.Service("directory"), [], Roles.None);

    /// <exception cref="ScimException">A value is missing or wrong, or somebody else has the name.</exception>
    public async Task<DirectoryUser> CreateAsync(JsonObject body, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var blank = new DirectoryUser
        {
            Id = Guid.CreateVersion7(now),
            Principal = null!,
            ExternalId = null,
            PersonId = Guid.Empty,
            IsActive = true,
            Attributes = "",
            CreatedAt = now,
            ChangedAt = now,
            Version = null,
        };
        var user = Describe(blank, ScimSchema.User.Clean(body));
        return await SaveAsync(user, cancellationToken) ?? throw ScimException.Busy(user.Id);
    }

    /// <param name="check">Called with what is stored, before it is changed.</param>
    /// <param name="change">Returns the new attributes.</param>
    /// <exception cref="ScimException">There is no such person, or the change is refused.</exception>
    public Task<DirectoryUser> ChangeAsync(Guid id, Action<DirectoryUser> check, Func<JsonObject, JsonObject> change, CancellationToken cancellationToken) =>
        ScimWrites.RetryAsync(
            store, Kind, id, check,
            async before =>
            {
                var attributes = change(AttributesOf(before));
                // Only an explicit value reactivates a user, because a profile update may omit the attribute.
                if (!before.IsActive)
                    attributes["active"] ??= false;
                var after = Describe(before, attributes);
                return after == before ? before : await SaveAsync(after with { ChangedAt = time.GetUtcNow() }, cancellationToken);
            },
            cancellationToken);

    /// <exception cref="ScimException">There is no such person.</exception>
    public async Task DeleteAsync(Guid id, Action<DirectoryUser> check, CancellationToken cancellationToken)
    {
        await ScimWrites.RetryAsync(
            store, Kind, id, check,
            async user =>
            {
                // Before the user is deleted, so that a repeat after a failure finds them.
                var ended = await persons.FindAsync(user.PersonId, cancellationToken) is { IsActive: true } person ? await EndAsync(person, user, cancellationToken) : user;
                return ended is not null && await store.DeleteAsync(ended, cancellationToken) ? ended : null;
            },
            cancellationToken);
        await groups.OnChangedAsync();
    }

    public static JsonObject AttributesOf(DirectoryUser user)
    {
        var attributes = JsonNode.Parse(user.Attributes, ScimSchema.AnyCase)!.AsObject();
        // A leaving or a return is stored before the attributes are, and that second write may have failed.
        if (IsActiveIn(attributes) != user.IsActive)
            attributes["active"] = user.IsActive;
        return attributes;
    }

    /// <returns>Null when the user was changed meanwhile.</returns>
    private async Task<DirectoryUser?> SaveAsync(DirectoryUser user, CancellationToken cancellationToken)
    {
        // Asked first, because the name must not be recorded for somebody who is then refused.
        if (await store.FindAsync(user.Principal, cancellationToken) is { } other && other.Id != user.Id)
            throw NameTaken(user);
        if (user.ExternalId is { } externalId && (await store.FindAsync(externalId, cancellationToken)).Any(one => one.Id != user.Id))
            throw ExternalIdTaken(user);
        if (await RecordAsync(user, cancellationToken) is not { } recorded)
            return null;
        var write = await store.PutAsync(recorded, cancellationToken);
        if (write.Conflict == DirectoryConflict.NameTaken)
            throw NameTaken(user);
        if (write.Conflict == DirectoryConflict.ExternalIdTaken)
            throw ExternalIdTaken(user);
        if (write.Saved is not null)
            await groups.OnChangedAsync();
        return write.Saved;
    }

    /// <summary>Records the names of the person, and whether they are here.</summary>
    /// <returns>The user that is to be written; null when the user was changed meanwhile.</returns>
    private async Task<DirectoryUser?> RecordAsync(DirectoryUser user, CancellationToken cancellationToken)
    {
        var shown = await ShownAsync(user, cancellationToken);
        var holders = await Task.WhenAll(shown.Addresses.Select(async address => (Address: address, Person: await people.FindAsync(address, cancellationToken))));
        var person = await people.RecordAsync(shown, user.PersonId == Guid.Empty ? null : user.PersonId, cancellationToken);
        foreach (var (address, _) in holders.Where(held => held.Person is { } holder && holder.Id != person.Id && holder.NamesNow.Contains(held.Address)))
        {
            log.LogWarning(
                "SCIM: {User} has the email address {Address}, which belonged to another person. If they are the same person, directory groups and deactivation "
                + "will not apply to them. Set userName to their sign-in name, or externalId to their oid or sub",
                user.Principal.Text, address.Text);
        }

        var recorded = user with { PersonId = person.Id };
        if (person.IsActive == user.IsActive)
            return recorded;
        if (!user.IsActive)
            return await EndAsync(person, recorded, cancellationToken);

        // Because the person may have left since the user was read, we bring them back only at the version that was read. A new user has none.
        if (user.Version is not { } version)
            await people.SetActiveAsync(person.Id, isActive: true, cancellationToken);
        else if (await persons.ReturnAsync(person.Id, user.Id, version, cancellationToken) is { } next)
            recorded = recorded with { Version = next };
        else
            return null;
        // Somebody who had left got no names. Now that they are back, they do.
        await people.RecordAsync(shown, person.Id, cancellationToken);
        return recorded;
    }

    /// <returns>The user with the version that it has now; null when it was changed meanwhile.</returns>
    private async Task<DirectoryUser?> EndAsync(Person person, DirectoryUser user, CancellationToken cancellationToken)
    {
        // Sessions end first, because the person has no names afterwards. One name is enough to end those of all. If a return overtakes this change, the
        // person only has to sign in again.
        if (person.NamesNow.FirstOrDefault() is { } name)
        {
            var ended = await signOut.RunAsync(name, Directory, key: null, cancellationToken);
            if (ended.Keys.Count > 0)
                log.LogWarning("{Person} was deactivated in the directory. API keys that they created remain active because clients may depend on them: {Keys}", name.Text, string.Join(", ", ended.Keys.Select(key => key.Name)));
        }

        // Because the person may have returned since the user was read, we end them only at the version that was read. A new user has none.
        if (user.Version is not { } version)
            await people.SetActiveAsync(person.Id, isActive: false, cancellationToken);
        else if (await people.LeaveAsync(person.Id, user.Id, version, cancellationToken) is { } next)
            user = user with { Version = next };
        else
            return null;
        preferences.OnDeactivated(person.NamesNow);
        return user;
    }

    private async Task<ShownPerson> ShownAsync(DirectoryUser user, CancellationToken cancellationToken)
    {
        var attributes = AttributesOf(user);
        var addresses = new List<Principal>();
        foreach (var email in attributes["emails"] as JsonArray ?? [])
        {
            // The address of a colleague, by which that one signs in, may stand here by mistake.
            if (email?["value"]?.GetValue<string>() is { } address && EmailAddress.IsValid(address) && Principal.User(address) is var name && name != user.Principal
                && await store.FindAsync(name, cancellationToken) is null)
                addresses.Add(name);
        }

        return new ShownPerson
        {
            Subject = user.ExternalId,
            Name = user.Principal,
            Addresses = addresses,
            DisplayName = TextOf(attributes["displayName"]) ?? TextOf(attributes["name"]?["formatted"]),
            // What the directory says now is newer than everything before, also if the clocks of this node and of the database differ.
            AsOf = DateTimeOffset.MaxValue,
        };
    }

    /// <exception cref="ScimException">The attributes describe nobody who can be named in a request.</exception>
    private static DirectoryUser Describe(DirectoryUser user, JsonObject attributes)
    {
        if (attributes["emails"] is JsonArray emails)
        {
            // Entra sends the parts of an address one by one, so it may have been without the address itself until the end.
            foreach (var empty in emails.Where(email => email?["value"] is null).ToList())
                emails.Remove(empty);
        }

        var name = TextOf(attributes["userName"]) ?? throw ScimException.InvalidValue("userName is required.");
        if (!Principal.TryParse("user:" + name, out var principal))
            throw ScimException.InvalidValue(Principal.DescribeError("user:" + name, $"userName '{name}' is not a valid user name."));
        return user with
        {
            Principal = principal,
            ExternalId = TextOf(attributes["externalId"]),
            IsActive = IsActiveIn(attributes),
            Attributes = attributes.ToJsonString(),
        };
    }

    private static bool IsActiveIn(JsonObject attributes) => attributes["active"]?.GetValue<bool>() ?? true;

    private static string? TextOf(JsonNode? value) => value?.GetValue<string>() is { Length: > 0 } text ? text : null;

    private static ScimException NameTaken(DirectoryUser user) => ScimException.NameTaken($"A user with userName '{user.Principal.Name}' already exists.");

    private static ScimException ExternalIdTaken(DirectoryUser user) => ScimException.NameTaken(
        $"Another user already has externalId '{user.ExternalId}', so the two would be treated as one person. Map externalId to a unique ID, such as objectId in Microsoft Entra.");
}
