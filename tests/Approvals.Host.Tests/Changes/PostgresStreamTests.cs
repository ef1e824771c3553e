using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Changes;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "CI")]
public sealed class PostgresStreamTests(PostgresServices services) : StreamTests(services)
{
    private readonly Service other = services.Two;

    protected override async Task<Service> StartOwnAsync() => new("postgres", await PreparedDatabase.OnPostgresAsync());

    [Fact]
    public async Task Stream_sends_changes_of_another_node_and_accepts_its_positions()
    {
        await using var listener = await other.ListenAsync(Ann);
        await listener.PositionAsync();
        var asked = await Node.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "user:" + Ann.Name } });
        var told = await listener.NextChangeAsync();
        (told.Id, told.Version).ShouldBe((asked.Id, 1));
        (await asked.Approve(Ann)).Expect(200);
        await using var here = await Node.ListenAsync(Ann, $"?since={told.Position}");
        (await here.NextChangeAsync()).Version.ShouldBe(3);
        (await listener.NextChangeAsync()).Version.ShouldBe(3);
    }

    [Fact]
    public async Task Stream_signals_an_in_app_notification_of_another_node()
    {
        await using var there = await other.ListenAsync(Ann);
        await using var here = await Node.ListenAsync(Ann);
        await there.PositionAsync();
        await here.PositionAsync();
        await Node.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "user:" + Ann.Name } });
        await here.WaitForNotificationAsync();
        await there.WaitForNotificationAsync();
        await ExpectUnreadAsync(other, Ann, 1);
    }

    /// <summary>
    /// The notification is inserted without a signal. The same happens when a node dies after the commit and before its signal, and always behind a
    /// connection pooler, which does not pass signals on.
    /// </summary>
    [Fact]
    public async Task Stream_signals_an_in_app_notification_that_was_stored_without_a_signal()
    {
        await using var listener = await Node.ListenAsync(Ann);
        await listener.PositionAsync();
        await Node.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "user:" + Ann.Name } });
        await listener.WaitForNotificationAsync();

        await PostgresServer.ExecuteAsync(
            services.Database,
            $"""
            INSERT INTO approval_notifications (
              id, approval_id, version, created_at, priority, event, recipient, channel, destination, template, fallbacks, status, shard)
            SELECT gen_random_uuid(), approval_id, version + 1, clock_timestamp(), priority, 'reminder', recipient, channel, destination, template, fallbacks, status, shard
            FROM approval_notifications WHERE recipient = 'user:{Ann.Name}'
            """);
        await listener.WaitForNotificationAsync();
        await ExpectUnreadAsync(Node, Ann, 2);
    }

    /// <summary>After a failover to a standby that lacked the last commits, or from an older backup, the database gives their positions to other events.</summary>
    [Fact]
    public async Task Stream_sends_a_reset_when_commits_were_lost_and_other_events_have_their_positions()
    {
        var (database, auditor) = (await PreparedDatabase.OnPostgresAsync(), User.Of("audrey", ["auditor"]));
        await using var node = new Service("postgres", database);
        await node.CreateAsync(Ci, new { title = "Kept" });
        var lost = await node.CreateAsync(Ci, new { title = "Lost" });
        await using var listening = await node.ListenAsync(auditor);
        var last = (await listening.NextAsync())!.Value;

        await PostgresServer.ExecuteAsync(database, $"""
            SET session_replication_role = replica;
            DELETE FROM approval_audit_log WHERE approval_id = '{lost.Id}';
            SELECT setval(pg_get_serial_sequence('approval_audit_log', 'position'), 1);
            """);
        await node.CreateAsync(Ci, new { title = "In its place" });

        await listening.WaitForAsync("reset");
        await using var resumed = await node.ListenAsync(auditor, $"?since={last.GetProperty("cursor")}");
        await resumed.WaitForAsync("reset");
        await using var plain = await node.ListenAsync(auditor, $"?since={last.GetProperty("position")}");
        (await plain.PositionAsync()).ShouldBe(2, "programs that know only positions can go on");
    }
}
