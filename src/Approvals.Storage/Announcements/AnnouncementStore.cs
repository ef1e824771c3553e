using System.Data.Common;
using Approvals.Application.Announcements;
using Approvals.Application.Audit;
using Approvals.Application.NamedPolicies;
using Approvals.Domain.Audit;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Notifications;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Storage.AdminLog;
using Approvals.Storage.Deliveries;

namespace Approvals.Storage.Announcements;

/// <summary>
/// The deliveries of an announcement share a random ID in place of a request's ID. Their note is its <see cref="AnnouncementId"/>.
/// </summary>
internal sealed class AnnouncementStore(
    SqlDatabase database, QueueStarts starts, INamedPolicyStore policies, TimeProvider time) : IAnnouncementStore
{
    /// <summary>True if the delivery <c>n</c> is an announcement. Their IDs have their own range, so an index finds them.</summary>
    public const string IsAnnouncement = "n.approval_id < '00000001-0000-0000-0000-000000000000' AND n.event = 'notice'";

    private const string IdPrefix = "00000000";

    private static readonly TimeSpan MaxDeactivationAge = TimeSpan.FromDays(1);

    private readonly DeliveryStatements statements = new(database.Dialect);

    public Task<IReadOnlyList<AnnouncementId>> FindUnplannedAsync(bool withDeactivations, int limit, CancellationToken cancellationToken)
    {
        var deactivations = $"""
            UNION ALL SELECT '{AnnouncementId.Log}', CAST(position AS integer), at FROM admin_log
            WHERE type = 'account.deactivated' AND {AdminLogSql.Since("now() - @MaxDeactivationAge")}
            """;
        return database.Background.QueryAsync(
            $"""
            SELECT c.name, c.version
            FROM (SELECT name, version, at FROM policy_changes WHERE version > 1 {(withDeactivations ? deactivations : "")}) c
            WHERE NOT EXISTS (SELECT 1 FROM policy_notice_plans p WHERE p.name = c.name AND p.version = c.version)
            ORDER BY c.at, c.version LIMIT @limit
            """,
            new { limit, MaxDeactivationAge }, row => new AnnouncementId(row.GetString(0), row.GetInt32(1)), cancellationToken);
    }

    public async Task<Announcement> ReadAsync(AnnouncementId change, CancellationToken cancellationToken)
    {
        if (change.Source == AnnouncementId.Log)
        {
            const string Sql = "SELECT subject, actor, at, payload FROM admin_log WHERE position = @Number";
            return (await database.Requests.QueryAsync(Sql, new { change.Number }, DeactivationOf, cancellationToken))[0];
        }

        var history = await policies.HistoryAsync(change.Source, cancellationToken);
        return new Announcement.PolicyChanged(new PolicyAnnouncement(VersionOf(change.Number - 1), VersionOf(change.Number)));

        NamedPolicy VersionOf(int number) => history.First(made => made.Row.Version == number).ToPolicy();
    }

    public Task PlanAsync(AnnouncementId change, IReadOnlyList<AnnouncementDelivery> deliveries, CancellationToken cancellationToken) =>
        starts.ScheduleDeliveriesAsync(() => database.Deliveries.TransactionAsync(
            async connection =>
            {
                var claimed = await connection.ExecuteAsync(
                    "INSERT INTO policy_notice_plans (name, version) VALUES (@Source, @Number) ON CONFLICT DO NOTHING",
                    new { change.Source, change.Number }, cancellationToken);
                if (claimed == 1 && deliveries.Count > 0)
                {
                    var rows = deliveries.Select(delivery => (Guid.NewGuid(), delivery));
                    await InsertAsync(connection, change, rows, time.GetUtcNow(), cancellationToken);
                }

                return claimed;
            },
            cancellationToken));

    public async Task AdoptOlderAsync(CancellationToken cancellationToken)
    {
        var changes = await database.Background.QueryAsync(
            "SELECT DISTINCT name, version FROM policy_notices",
            null, row => new AnnouncementId(row.GetString(0), row.GetInt32(1)), cancellationToken);
        foreach (var change in changes)
        {
            await starts.ScheduleDeliveriesAsync(() =>
                database.Deliveries.TransactionAsync(connection => AdoptAsync(connection, change, cancellationToken), cancellationToken));
        }
    }

    private static Announcement.Deactivated DeactivationOf(DbDataReader row) => new(
        AdminRows.PrincipalOf(row.TextOrNull(0)) ?? PersonEraser.Placeholder,
        AdminRows.PrincipalOf(row.TextOrNull(1)) ?? PersonEraser.Placeholder,
        row.Time(2))
    {
        Groups = [.. AdminRows.TextsOf(AdminPayload.Parse(row.GetString(3)).Before?["groups"]).Select(Principal.Parse)],
    };

    private async Task<int> AdoptAsync(DbConnection connection, AnnouncementId change, CancellationToken cancellationToken)
    {
        var key = new { change.Source, change.Number, change.Text };
        var older = await connection.QueryAsync(
            """
            DELETE FROM policy_notices WHERE name = @Source AND version = @Number
            RETURNING id, recipient, channel, destination, created_at, channel = 'in-app' OR next_attempt_at IS NOT NULL
            """,
            key,
            row => (Id: row.GetGuid(0), Delivery: new AnnouncementDelivery(row.GetString(1), row.GetString(2), row.GetString(3)),
                At: row.Time(4), IsNeeded: row.GetBoolean(5)),
            cancellationToken);
        if (older.Where(row => row.IsNeeded).ToList() is [var first, ..] needed)
            await InsertAsync(connection, change, needed.Select(row => (row.Id, row.Delivery)), first.At, cancellationToken);
        return await connection.ExecuteAsync(
            $"""
            INSERT INTO notification_reads (notification_id, principal, read_at)
            SELECT n.id, r.principal, now() FROM approval_notifications n, policy_notice_reads r
            WHERE {IsAnnouncement} AND n.channel = 'in-app' AND n.note = @Text AND r.name = @Source AND r.version = @Number
            ON CONFLICT DO NOTHING;
            DELETE FROM policy_notice_reads WHERE name = @Source AND version = @Number
            """,
            key, cancellationToken);
    }

    /// <summary>The in-app rows are marked as resolved, so that no version counts them among the notifications about requests.</summary>
    private Task<int> InsertAsync(
        DbConnection connection, AnnouncementId change, IEnumerable<(Guid Id, AnnouncementDelivery Delivery)> deliveries, DateTimeOffset at,
        CancellationToken cancellationToken)
    {
        var announcementId = Guid.Parse(IdPrefix + Guid.NewGuid().ToString("D")[IdPrefix.Length..]);
        var rows = deliveries.Select(made => new NewDeliveryRow(DeliveryOf(made.Id, made.Delivery), announcementId, 1, Priority.High, at));
        return connection.ExecuteAsync(
            $"""
            {statements.Insert};
            UPDATE approval_notifications SET resolved_at = created_at WHERE approval_id = @announcementId AND channel = 'in-app'
            """,
            new { rows = RowsParameter.Of(rows), sentAtOnce = DeliveryJson.SentAtOnce(at), announcementId }, cancellationToken);

        NewDelivery DeliveryOf(Guid id, AnnouncementDelivery delivery) => new()
        {
            Id = id,
            Event = NotificationKind.Notice,
            Recipient = delivery.Recipient,
            Channel = delivery.Channel,
            Destination = delivery.Destination,
            Template = change.Source == AnnouncementId.Log ? AnnouncementTemplates.Deactivation : AnnouncementTemplates.PolicyChange,
            Status = delivery.Channel == ChannelNames.InApp ? DeliveryStatus.Sent : DeliveryStatus.Pending,
            Note = change.Text,
        };
    }
}
