using System.Runtime.CompilerServices;
using Approvals.Application.Deliveries;
using Approvals.Domain.Principals;
using Approvals.Storage.Setup;

namespace Approvals.Storage.Maintenance;

/// <summary>
/// Reads each table along a unique index that exists anyway, because an index on the age would cost something at every write. The rows that may be
/// removed are found first and then removed by their keys, because on SQLite commits wait for whoever writes. Rows that others have locked are left for
/// the next time, so that this never waits for a lock.
/// </summary>
internal sealed class RetentionStore(SqlDatabase database, TimeProvider time) : IRetentionStore
{
    private readonly SqlDialect dialect = database.Dialect;

    private readonly int batchSize = database.Dialect.Either(postgres: 500, sqlite: 200);

    public async IAsyncEnumerable<RemovedRows> SweepAsync(TimeSpan age, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        for (var after = new NotificationKey(Guid.Empty, 0, "", "", ""); after is not null;)
        {
            (var removed, after) = await SweepNotificationsAsync(age, after, cancellationToken);
            yield return new RemovedRows(RetainedKind.Notifications, removed);
        }

        for (var after = ""; after is not null;)
        {
            (var removed, after) = await SweepPeopleAsync(age, after, cancellationToken);
            yield return new RemovedRows(RetainedKind.People, removed);
        }

        for (var removed = batchSize; removed == batchSize;)
        {
            removed = await database.Deliveries.ExecuteAsync(
                $"""
                DELETE FROM disabled_destinations WHERE (channel, destination) IN (
                  SELECT channel, destination FROM disabled_destinations WHERE since < now() - @age
                  ORDER BY channel, destination LIMIT @batchSize {dialect.Lock("FOR UPDATE SKIP LOCKED")})
                """,
                new { age, batchSize }, cancellationToken);
            yield return new RemovedRows(RetainedKind.Destinations, removed);
        }
    }

    /// <summary>
    /// The id of an approval begins with the time of its creation, so the search ends at the first approval that is too young to have old notifications.
    /// The statement uses counts and arrays instead of joins, because with statistics that are too low PostgreSQL would join with everything that is
    /// pending or was read.
    /// </summary>
    internal static string NotificationsSql(SqlDialect dialect) => $"""
        WITH near AS MATERIALIZED (
          SELECT id, approval_id, version, event, channel, destination, status <> 'pending' AND created_at < now() - @age AS is_old
          FROM approval_notifications
          WHERE (approval_id, version, event, channel, destination) > (@ApprovalId, @Version, @Event, @Channel, @Destination) AND approval_id < @youngest
          ORDER BY approval_id, version, event, channel, destination
          LIMIT @batchSize),
        finished AS MATERIALIZED (
          SELECT r.id
          FROM (SELECT DISTINCT approval_id FROM near) a JOIN approval_requests r ON r.id = a.approval_id
          WHERE r.status <> 'pending'
            AND (SELECT count(*) FROM approval_intents i WHERE i.approval_id = r.id) = 0
            AND (SELECT count(*) FILTER (WHERE o.status = 'pending') FROM approval_notifications o WHERE o.approval_id = r.id) = 0)
        SELECT approval_id, version, event, channel, destination, id,
          is_old AND (event = 'notice' OR approval_id {dialect.InQuery("SELECT id FROM finished")})
        FROM near ORDER BY approval_id, version, event, channel, destination
        """;

    /// <summary>Looks each group up once for the batch and not for each person, because many people are in the same large groups.</summary>
    internal static string PeopleSql(SqlDialect dialect) => $"""
        WITH near AS MATERIALIZED (
          SELECT person, groups, seen_at < now() - @age AND changed_at IS NULL AND roles & {(int)Roles.Approver} <> 0 AS is_old
          FROM known_people WHERE person > @after ORDER BY person LIMIT @batchSize),
        shown AS MATERIALIZED (
          SELECT g.name
          FROM (SELECT DISTINCT item.value AS name FROM near, {dialect.Items("near.groups")} WHERE near.is_old) g
          WHERE EXISTS (SELECT 1 FROM known_people p WHERE {dialect.Contains("p.groups", "g.name")} AND p.seen_at >= now() - @age))
        SELECT person,
          is_old AND NOT EXISTS (SELECT 1 FROM {dialect.Items("near.groups")} WHERE item.value NOT IN (SELECT name FROM shown))
            AND NOT EXISTS (SELECT 1 FROM approval_assignees a WHERE a.principal = near.person AND a.open)
        FROM near ORDER BY person
        """;

    private async Task<(int Removed, NotificationKey? Last)> SweepNotificationsAsync(TimeSpan age, NotificationKey after, CancellationToken cancellationToken)
    {
        // The clock of this node only decides where the search ends. Whether a notification is old is decided by the database's clock.
        var oldest = time.GetUtcNow() - age;
        var youngest = Guid.CreateVersion7(oldest > DateTimeOffset.UnixEpoch ? oldest : DateTimeOffset.UnixEpoch);
        var near = await database.Deliveries.QueryAsync(
            NotificationsSql(dialect), new { age, batchSize, youngest, after.ApprovalId, after.Version, after.Event, after.Channel, after.Destination },
            row => (Key: new NotificationKey(row.GetGuid(0), row.GetInt32(1), row.GetString(2), row.GetString(3), row.GetString(4)), Id: row.GetGuid(5), MayGo: row.GetBoolean(6)),
            cancellationToken);
        var old = near.Where(row => row.MayGo).Select(row => row.Id).ToArray();
        var removed = old.Length == 0 ? 0 : await database.Deliveries.TransactionAsync(
            async connection =>
            {
                // Checked again, because an operator may have repeated the delivery since the row was found.
                var gone = await connection.QueryAsync(
                    $"""
                    SELECT id FROM approval_notifications WHERE id {dialect.In("@old")} AND status <> 'pending' AND created_at < now() - @age
                    ORDER BY id {dialect.Lock("FOR UPDATE SKIP LOCKED")}
                    """,
                    new { old, age }, row => row.GetGuid(0), cancellationToken);
                await connection.ExecuteAsync(
                    $"DELETE FROM notification_reads WHERE notification_id {dialect.In("@gone")}; DELETE FROM approval_notifications WHERE id {dialect.In("@gone")}",
                    new { gone = gone.ToArray() }, cancellationToken);
                return gone.Count;
            },
            cancellationToken);
        return (removed, near.Count < batchSize ? null : near[^1].Key);
    }

    private async Task<(int Removed, string? Last)> SweepPeopleAsync(TimeSpan age, string after, CancellationToken cancellationToken)
    {
        var near = await database.Deliveries.QueryAsync(
            PeopleSql(dialect), new { age, after, batchSize }, row => (Person: row.GetString(0), MayGo: row.GetBoolean(1)), cancellationToken);
        var old = near.Where(row => row.MayGo).Select(row => row.Person).ToArray();
        var gone = $"""
            SELECT person FROM known_people WHERE person {dialect.In("@old")} AND seen_at < now() - @age AND changed_at IS NULL
            ORDER BY person {dialect.Lock("FOR UPDATE SKIP LOCKED")}
            """;
        if (old.Length > 0)
            await database.Deliveries.ExecuteAsync(FirstOperatorSetup.Remember, null, cancellationToken);
        var removed = old.Length == 0 ? 0 : await database.Deliveries.ExecuteAsync($"DELETE FROM known_people WHERE person {dialect.InQuery(gone)}", new { old, age }, cancellationToken);
        return (removed, near.Count < batchSize ? null : near[^1].Person);
    }

    /// <summary>The columns of a unique index.</summary>
    private sealed record NotificationKey(Guid ApprovalId, int Version, string Event, string Channel, string Destination);
}
