using Approvals.Application.Cluster;
using Approvals.Application.Deliveries;
using Approvals.Application.Journal;
using Approvals.Application.Notifications;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Storage.Tests.Postgres;

[Trait("Tier", "CI")]
public sealed class PostgresInboxOverlapTests
{
    private const int ApprovalCount = 100;

    [Fact]
    public async Task Notifications_that_are_read_and_resolved_at_the_same_time_never_deadlock()
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        // A waiting session checks for a deadlock once, after this time. On a busy machine the other session may begin to wait only after the default
        // of one second.
        await database.QueryAsync($"ALTER DATABASE \"{new NpgsqlConnectionStringBuilder(database.ConnectionString).Database}\" SET deadlock_timeout = '3s'");
        await using var services = await database.OpenAsync();
        var (journal, notifications) = (services.GetRequiredService<IJournal>(), services.GetRequiredService<INotificationStore>());
        for (var round = 0; round < Rounds.Of(15); round++)
        {
            var now = (await journal.LoadAsync([], default)).DatabaseTime;
            var created = Enumerable.Range(0, ApprovalCount).Select(_ => CommandSteps.Create(Guid.CreateVersion7(), now)).ToList();
            await Task.WhenAll(created.Select(entry => journal.AppendAsync(entry, default)));
            await NotifyAsync(services);
            (await notifications.CountUnreadAsync(Some.Ann, default)).ShouldBe(ApprovalCount);
            await Task.WhenAll(created.Select(entry => journal.AppendAsync(CommandSteps.Next(entry.After, now, Some.Cancel()), default)));
            await Task.WhenAll(NotifyAsync(services), notifications.MarkAllReadAsync(Some.Ann, null, default), notifications.MarkAllReadAsync(Some.Ann, null, default));
            (await notifications.CountUnreadAsync(Some.Ann, default)).ShouldBe(0);
        }

        // A session reports its statistics when it is next idle, within about a second.
        await Eventually.Async(async () => (long)(await database.QueryAsync("SELECT tup_inserted FROM pg_stat_database WHERE datname = current_database()"))[0][0]! >= ApprovalCount * Rounds.Of(15));
        (await database.QueryAsync("SELECT deadlocks FROM pg_stat_database WHERE datname = current_database()"))[0][0].ShouldBe(0L);
    }

    /// <summary>
    /// Another session locks the rows in another order. The database ends the session that first checks for a deadlock, which is the one that reads
    /// all notifications.
    /// </summary>
    [Fact]
    public async Task Reading_all_notifications_is_tried_again_after_a_deadlock()
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        await using var services = await database.OpenAsync();
        var (journal, notifications) = (services.GetRequiredService<IJournal>(), services.GetRequiredService<INotificationStore>());
        var now = (await journal.LoadAsync([], default)).DatabaseTime;
        foreach (var entry in new[] { CommandSteps.Create(Guid.CreateVersion7(), now), CommandSteps.Create(Guid.CreateVersion7(), now) })
            await journal.AppendAsync(entry, default);
        await NotifyAsync(services);
        var ids = (await database.QueryAsync("SELECT id FROM approval_notifications ORDER BY id")).Select(row => (Guid)row[0]!).ToList();

        await using var foreign = new NpgsqlConnection(database.ConnectionString + ";Pooling=false");
        await foreign.OpenAsync();
        await using (var setting = new NpgsqlCommand("SET deadlock_timeout = '1min'", foreign))
            await setting.ExecuteNonQueryAsync();
        await using var transaction = await foreign.BeginTransactionAsync();
        await LockAsync(foreign, ids[1]);
        var locking = LockFirstWhenAwaitedAsync(foreign);
        var reading = notifications.MarkAllReadAsync(Some.Ann, null, default);
        await locking;
        reading.IsCompleted.ShouldBeFalse("it waits for what is locked here, for the second time");
        await transaction.CommitAsync();
        (await reading).ShouldBe(2);
        await Eventually.Async(async () =>
            (long)(await database.QueryAsync("SELECT deadlocks FROM pg_stat_database WHERE datname = current_database()"))[0][0]! >= 1);
    }

    private static async Task LockAsync(NpgsqlConnection connection, Guid id)
    {
        await using var command = new NpgsqlCommand("SELECT FROM approval_notifications WHERE id = $1 FOR UPDATE", connection) { Parameters = { new() { Value = id } } };
        await command.ExecuteNonQueryAsync();
    }

    /// <summary>
    /// Locks the first notification as soon as another session waits for this one. Because that session checks for a deadlock only once, after a
    /// second, we wait in the server: on a busy machine a query of the test could come too late.
    /// </summary>
    private static async Task LockFirstWhenAwaitedAsync(NpgsqlConnection connection)
    {
        const string Sql = """
            DO $$ BEGIN
              WHILE NOT EXISTS (SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))) LOOP
                PERFORM pg_sleep(0.005);
              END LOOP;
              PERFORM id FROM approval_notifications ORDER BY id LIMIT 1 FOR UPDATE;
            END $$
            """;
        await using var command = new NpgsqlCommand(Sql, connection);
        await command.ExecuteNonQueryAsync();
    }

    /// <summary>Writes an in-app notification for every request and resolves it after the decision, in no particular order.</summary>
    private static async Task NotifyAsync(ServiceProvider services)
    {
        var outbox = services.GetRequiredService<IOutbox>();
        var messages = await outbox.ReadAsync(WorkQuery.Of(new AllShards().Hosted, 2 * ApprovalCount), people => people, default);
        await outbox.WriteAsync([.. messages.Select(Plan)], default);
    }

    private static DeliveryPlan Plan(OutboxMessage message) => message.Event == NotificationKind.Decided
        ? new DeliveryPlan(message, [], [], [.. message.Earlier.Select(earlier => earlier.Id)])
        : new DeliveryPlan(message, [ToAnn(message)], [], []);

    private static NewDelivery ToAnn(OutboxMessage message) => new()
    {
        Id = Guid.NewGuid(),
        Event = message.Event,
        Recipient = "user:ann",
        Channel = "in-app",
        Destination = "user:ann",
        Template = "approval-requested",
        Status = DeliveryStatus.Sent,
        IsVoteRequest = true,
    };
}
