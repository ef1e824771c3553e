using System.Data;
using Approvals.Application.Scim;
using Approvals.Domain.Principals;

namespace Approvals.Storage.Scim;

internal sealed class DirectoryUserStore(SqlDatabase database) : DirectoryTable<DirectoryUser>(
    database, "directory_users", "id, name, external_id, person_id, is_active, attributes, created_at, changed_at, version", hasUniqueExternalIds: true,
    row => new()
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
    }),
    IDirectoryUserStore
{
    public Task<DirectoryWrite<DirectoryUser>> PutAsync(DirectoryUser user, CancellationToken cancellationToken) => Database.Requests.TransactionAsync(
        async connection =>
        {
            var position = await DirectoryPosition.NextAsync(connection, cancellationToken);
            if (await ConflictOfAsync(connection, user, cancellationToken) is not DirectoryConflict.None and var conflict)
                return new DirectoryWrite<DirectoryUser>(null, conflict);
            await connection.ExecuteAsync(
                """
                INSERT INTO directory_users (id, name, external_id, person_id, is_active, attributes, created_at, changed_at, version)
                VALUES (@Id, @Text, @ExternalId, @PersonId, @IsActive, @Attributes, @CreatedAt, @ChangedAt, @position)
                ON CONFLICT (id) DO UPDATE SET name = excluded.name, external_id = excluded.external_id, person_id = excluded.person_id, is_active = excluded.is_active,
                  attributes = excluded.attributes, changed_at = excluded.changed_at, version = excluded.version
                """,
                new { user.Id, user.Principal.Text, user.ExternalId, user.PersonId, user.IsActive, user.Attributes, user.CreatedAt, user.ChangedAt, position }, cancellationToken);
            return new DirectoryWrite<DirectoryUser>(user with { Version = position });
        },
        cancellationToken);
}
