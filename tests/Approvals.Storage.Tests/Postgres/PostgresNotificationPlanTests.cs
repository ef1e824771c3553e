using Approvals.Domain.Notifications;
using Approvals.Domain.Principals;
using Approvals.Storage.Notifications;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Postgres;

[Trait("Tier", "CI")]
public sealed class PostgresNotificationPlanTests
{
    /// <summary>Notifications for a group, of which five are not resolved, and a member who has read all the others, and who votes much.</summary>
    private const string Seed = """
        INSERT INTO approval_notifications (id, approval_id, version, priority, shard, created_at, event, recipient, channel, destination, template, fallbacks, status, resolved_at)
        SELECT md5(i::text)::uuid, gen_random_uuid(), 1, 1, 0, now(), 'requested', 'group:all', 'in-app', 'group:all', 'approval-requested', '{}', 'sent', CASE WHEN i > 5 THEN now() END
        FROM generate_series(1, 10000) i;
        INSERT INTO notification_reads (notification_id, principal, read_at) SELECT md5(i::text)::uuid, 'user:ann', now() FROM generate_series(6, 10000) i;
        INSERT INTO approval_votes (approval_id, at, principal, verdict) SELECT gen_random_uuid(), now(), 'user:ann', 'approve' FROM generate_series(1, 10000);
        ANALYZE;
        """;

    [Fact]
    public async Task Count_of_unread_notifications_reads_only_those_that_are_not_resolved()
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        await using var services = await database.OpenAsync();
        await database.QueryAsync(Seed);
        var reader = Some.Person("ann", Roles.Approver, "all");
        var pools = services.GetRequiredService<SqlDatabase>();
        var notifications = new NotificationStore(pools);
        (await notifications.CountUnreadAsync(reader, default)).ShouldBe(5);
        // On a connection of the pool that the count uses, because the settings of the pool change the plan.
        var plan = string.Join('\n', await pools.Lists.QueryAsync(
            "EXPLAIN (ANALYZE, COSTS OFF, TIMING OFF) " + notifications.CountUnreadSql,
            new { names = NotificationRecipients.Of(reader).ToArray(), self = reader.Self.Text }, row => row.GetString(0), default));
        plan.ShouldContain("approval_notifications_unresolved");
        plan.ShouldContain("approval_votes_pkey");
        // The table of requests is empty, and none of these notifications needs it.
        plan.Replace("Seq Scan on approval_requests d (never executed)", "", StringComparison.Ordinal)
            .Replace("Seq Scan on approval_requests o (never executed)", "", StringComparison.Ordinal)
            .ShouldNotContain("Seq Scan", Case.Insensitive, plan);
    }

    [Fact]
    public async Task All_notifications_are_marked_as_read_even_if_they_need_several_transactions()
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        await using var services = await database.OpenAsync();
        await database.QueryAsync(Seed + "DELETE FROM notification_reads; UPDATE approval_notifications SET resolved_at = NULL;");
        var reader = Some.Person("ann", Roles.Approver, "all");
        var notifications = new NotificationStore(services.GetRequiredService<SqlDatabase>()) { MostMarked = 4_000 };
        (await notifications.MarkAllReadAsync(reader, null, default)).ShouldBe(10_000);
        (await notifications.CountUnreadAsync(reader, default)).ShouldBe(0);
    }
}
