using System.Data;
using System.Data.Common;
using Approvals.Application.AdminLog;
using Approvals.Application.Scim;
using Approvals.Domain.Principals;
using Approvals.Storage.AdminLog;
using Approvals.Storage.People;

namespace Approvals.Storage.Scim;

internal sealed class DirectoryGroupStore(SqlDatabase database) : DirectoryTable<DirectoryGroup>(
    database, "directory_groups", "id, name, external_id, display_name, created_at, changed_at, version", hasUniqueExternalIds: false,
    Read),
    IDirectoryGroupStore
{
    private const int MostNamed = 5;

    public static DirectoryGroup Read(DbDataReader row) => new()
    {
        Id = row.GetGuid("id"),
        Principal = Principal.Parse(row.GetString("name")),
        ExternalId = row.TextOrNull("external_id"),
        DisplayName = row.GetString("display_name"),
        CreatedAt = row.Time("created_at"),
        ChangedAt = row.Time("changed_at"),
        Version = row.GetInt64("version"),
    };

    public Task<DirectoryWrite<DirectoryGroup>> PutAsync(DirectoryGroup group, MemberChange members, CancellationToken cancellationToken) => Database.Requests.TransactionAsync(
        async connection =>
        {
            var position = await DirectoryPosition.NextAsync(connection, cancellationToken);
            var (before, conflict) = await CheckAsync(connection, group, cancellationToken);
            if (conflict != DirectoryConflict.None)
                return new DirectoryWrite<DirectoryGroup>(null, conflict);
            if (await UnknownAsync(connection, members, cancellationToken) is { Count: > 0 } unknown)
                return new DirectoryWrite<DirectoryGroup>(null, DirectoryConflict.UnknownMembers) { UnknownMembers = unknown };
            await connection.ExecuteAsync(
                """
                INSERT INTO directory_groups (id, name, external_id, display_name, created_at, changed_at, version)
                VALUES (@Id, @Text, @ExternalId, @DisplayName, @CreatedAt, @ChangedAt, @position)
                ON CONFLICT (id) DO UPDATE SET name = excluded.name, external_id = excluded.external_id, display_name = excluded.display_name,
                  changed_at = excluded.changed_at, version = excluded.version
                """,
                new { group.Id, group.Principal.Text, group.ExternalId, group.DisplayName, group.CreatedAt, group.ChangedAt, position }, cancellationToken);
            var memberships = await WriteMembersAsync(connection, group, members, position, cancellationToken);
            List<AdminChange> changes = [.. DirectoryChanges.Of(before, group), .. memberships];
            await Log.WriteAsync(connection, DirectoryChanges.Call, changes, cancellationToken);
            return new DirectoryWrite<DirectoryGroup>(group with { Version = position });
        },
        cancellationToken);

    public override Task<bool> DeleteAsync(DirectoryGroup entry, CancellationToken cancellationToken) => Database.Requests.TransactionAsync(
        async connection =>
        {
            await DirectoryPosition.NextAsync(connection, cancellationToken);
            var removals = await DirectoryChanges.RemovalsAsync(connection, "group_id", entry.Id, cancellationToken);
            if (!await DeleteAsync(connection, entry, cancellationToken))
                return false;
            await Log.WriteAsync(connection, DirectoryChanges.Call, [.. removals, .. DirectoryChanges.Of(entry, null)], cancellationToken);
            return true;
        },
        cancellationToken);

    public Task<IReadOnlyList<DirectoryMembership>> MembersAsync(IReadOnlyCollection<Guid> groups, int most, CancellationToken cancellationToken) =>
        MembershipsAsync("m.group_id", "m.group_id, m.user_id", groups, most, cancellationToken);

    public Task<IReadOnlyList<DirectoryMembership>> GroupsOfAsync(IReadOnlyCollection<Guid> users, CancellationToken cancellationToken) =>
        MembershipsAsync("m.user_id", "m.user_id, m.group_id", users, int.MaxValue, cancellationToken);

    private async Task<IReadOnlyList<DirectoryMembership>> MembershipsAsync(string column, string order, IReadOnlyCollection<Guid> ids, int most, CancellationToken cancellationToken) => ids.Count == 0 ? [] : await Database.Requests.QueryAsync(
        $"""
        SELECT m.group_id, g.display_name, m.user_id, u.name
        FROM directory_members m JOIN directory_groups g ON g.id = m.group_id JOIN directory_users u ON u.id = m.user_id
        WHERE {column} {Database.Dialect.In("@ids")} AND m.removed_at IS NULL ORDER BY {order} LIMIT @most
        """,
        new { ids = ids.ToArray(), most }, row => new DirectoryMembership(row.GetGuid(0), row.GetString(1), row.GetGuid(2), Principal.Parse(row.GetString(3)).Name), cancellationToken);

    private Task<IReadOnlyList<Guid>> UnknownAsync(DbConnection connection, MemberChange members, CancellationToken cancellationToken) =>
        members.Added.Count == 0 ? Task.FromResult<IReadOnlyList<Guid>>([]) : connection.QueryAsync(
            $"SELECT value FROM {Database.Dialect.Items("@added")} WHERE NOT EXISTS (SELECT 1 FROM directory_users WHERE id = value) LIMIT {MostNamed}",
            new { added = members.Added.ToArray() }, row => row.GetGuid(0), cancellationToken);

    /// <returns>The memberships that really changed.</returns>
    private async Task<IReadOnlyList<AdminChange>> WriteMembersAsync(
        DbConnection connection, DirectoryGroup group, MemberChange members, long position, CancellationToken cancellationToken)
    {
        if (members.IsNone)
            return [];
        var id = group.Id;
        var dialect = Database.Dialect;
        var removed = members.ReplacesAll ? $"NOT (user_id {dialect.In("@added")})" : $"user_id {dialect.In("@removed")}";
        return await connection.QueryAsync(
            $"""
            DELETE FROM directory_members WHERE group_id = @id AND removed_at < clock_timestamp() - @keepFor;
            UPDATE directory_members SET removed_at = clock_timestamp(), version = @position WHERE group_id = @id AND removed_at IS NULL AND {removed};
            INSERT INTO directory_members (group_id, user_id, version) SELECT @id, value, @position FROM {dialect.Items("@added")} WHERE true
            ON CONFLICT (group_id, user_id) DO UPDATE SET removed_at = NULL, version = excluded.version WHERE directory_members.removed_at IS NOT NULL;
            SELECT u.name, m.removed_at IS NULL FROM directory_members m JOIN directory_users u ON u.id = m.user_id
            WHERE m.group_id = @id AND m.version = @position ORDER BY u.name
            """,
            new { id, position, keepFor = DirectoryPosition.KeepRemovalsFor, added = members.Added.ToArray(), removed = members.Removed.ToArray() },
            row => LoggedValues.Membership(group.Principal.Text, row.GetString(0), isAdded: row.GetBoolean(1)), cancellationToken);
    }
}
