using System.Data;
using System.Data.Common;
using Approvals.Application.AdminLog;
using Approvals.Application.Callers;
using Approvals.Application.People;
using Approvals.Application.Scim;
using Approvals.Domain.People;
using Approvals.Domain.Principals;
using Approvals.Storage.Keys;
using Approvals.Storage.People;

namespace Approvals.Storage.Scim;

internal sealed class DirectoryUserStore(SqlDatabase database) : DirectoryTable<DirectoryUser>(
    database, "directory_users", "id, name, external_id, person_id, is_active, attributes, created_at, changed_at, version", hasUniqueExternalIds: true,
    Read),
    IDirectoryUserStore
{
    private readonly PersonStore people = new(database);
    private readonly KnownPeopleStore credentials = new(database);
    private readonly EndedSessionStore signOuts = new(database);

    public static DirectoryUser Read(DbDataReader row) => new()
    {
        Id = row.GetGuid("id"),
        Principal = Principal.Parse(row.GetString("name")),
        ExternalId = row.TextOrNull("external_id"),
        PersonId = row.GetGuid("person_id"),
        IsActive = row.GetBoolean("is_active"),
        Attributes = row.GetString("attributes"),
        CreatedAt = row.Time("created_at"),
        ChangedAt = row.Time("changed_at"),
        Version = row.GetInt64("version"),
    };

    public Task<DirectoryWrite<DirectoryUser>> PutAsync(DirectoryUser user, ShownPerson claims, CancellationToken cancellationToken) => Database.Requests.TransactionAsync(
        async connection =>
        {
            var position = await BeginChangeAsync(connection, cancellationToken);
            var (before, conflict) = await CheckAsync(connection, user, cancellationToken);
            if (conflict != DirectoryConflict.None)
                return new DirectoryWrite<DirectoryUser>(null, conflict);
            // A create runs again if its connection broke before the answer. It then finds its own row, and must keep that row's person.
            var known = user.PersonId != Guid.Empty ? user.PersonId : before?.PersonId;
            List<AdminChange> changes = [.. DirectoryChanges.Of(before, user)];
            var person = (await people.RecordAsync(connection, claims, known, changes, cancellationToken))[0];
            var signedOut = user.IsActive ? [] : await DeactivateAsync(connection, person, cancellationToken);
            if (user.IsActive && !person.IsActive)
            {
                await PersonStore.ReactivateAsync(connection, person.Id, cancellationToken);
                // A deactivated person gets no names, so they are recorded again.
                await people.RecordAsync(connection, claims, person.Id, changes, cancellationToken);
            }

            await connection.ExecuteAsync(
                """
                INSERT INTO directory_users (id, name, external_id, person_id, is_active, attributes, created_at, changed_at, version)
                VALUES (@Id, @Text, @ExternalId, @personId, @IsActive, @Attributes, @CreatedAt, @ChangedAt, @position)
                ON CONFLICT (id) DO UPDATE SET name = excluded.name, external_id = excluded.external_id, person_id = excluded.person_id, is_active = excluded.is_active,
                  attributes = excluded.attributes, changed_at = excluded.changed_at, version = excluded.version
                """,
                new { user.Id, user.Principal.Text, user.ExternalId, personId = person.Id, user.IsActive, user.Attributes, user.CreatedAt, user.ChangedAt, position }, cancellationToken);
            await Managers.SetFromDirectoryAsync(connection, person.Id, user.FindManager(), cancellationToken);
            await Log.WriteAsync(connection, DirectoryChanges.Call, changes, cancellationToken);
            return new DirectoryWrite<DirectoryUser>(user with { PersonId = person.Id, Version = position }) { SignedOut = signedOut };
        },
        cancellationToken);

    public Task<DirectoryWrite<DirectoryUser>> DeprovisionAsync(DirectoryUser user, CancellationToken cancellationToken) => Database.Requests.TransactionAsync(
        async connection =>
        {
            await BeginChangeAsync(connection, cancellationToken);
            var removals = await DirectoryChanges.RemovalsAsync(connection, "user_id", user.Id, cancellationToken);
            if (!await DeleteAsync(connection, user, cancellationToken))
                return new DirectoryWrite<DirectoryUser>(null, DirectoryConflict.Changed);
            var person = (await people.ReadAsync(connection, [user.PersonId], cancellationToken)).SingleOrDefault();
            var signedOut = person is null ? [] : await DeactivateAsync(connection, person, cancellationToken);
            await Log.WriteAsync(connection, DirectoryChanges.Call, [.. removals, .. DirectoryChanges.Of(user, null)], cancellationToken);
            return new DirectoryWrite<DirectoryUser>(user) { SignedOut = signedOut };
        },
        cancellationToken);

    /// <summary>Locks the names before the position. A sign-in takes them in that order too, so the two cannot deadlock.</summary>
    private async Task<long> BeginChangeAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        await people.LockAsync(connection, cancellationToken);
        return await DirectoryPosition.NextAsync(connection, cancellationToken);
    }

    /// <returns>The names that were signed out.</returns>
    private async Task<IReadOnlyList<Principal>> DeactivateAsync(DbConnection connection, Person person, CancellationToken cancellationToken)
    {
        if (!person.IsActive)
            return [];
        var until = DateTimeOffset.MinValue;
        foreach (var name in person.NamesNow)
            until = await signOuts.SignOutAsync(connection, SignOuts.DigestOf(name), key: null, cancellationToken);
        if (person.NamesNow.FirstOrDefault() is { } anyName)
            await credentials.RecordAsync(connection, [new SeenPerson(new UserKey(anyName, person.Id), SignOuts.RightsAfter(until))], cancellationToken);
        await people.DeactivateAsync(connection, person, cancellationToken);
        return [.. person.NamesNow];
    }
}
