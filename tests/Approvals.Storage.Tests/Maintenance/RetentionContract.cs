using Approvals.Application.Deliveries;
using Approvals.Application.Notifications;
using Approvals.Application.People;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Maintenance;

/// <summary>Retention deletes old rows that are finished. Rows that something still depends on are kept, whatever their age.</summary>
public abstract class RetentionContract : JournalContract
{
    private static readonly TimeSpan Age = TimeSpan.FromDays(90);

    private IRetentionStore Retention => Services.GetRequiredService<IRetentionStore>();

    private IKnownPeopleStore People => Services.GetRequiredService<IKnownPeopleStore>();

    /// <summary>SQL for the time 100 days ago.</summary>
    protected abstract string Old { get; }

    [Fact]
    public async Task Retention_deletes_old_notifications_of_decided_approvals_with_their_read_marks()
    {
        var (decided, waiting) = (await NotifiedAsync(), await NotifiedAsync(isDecided: false));
        var notifications = Services.GetRequiredService<INotificationStore>();
        await notifications.MarkAllReadAsync(Some.Ann, null, default);
        (await Database.QueryAsync("SELECT principal FROM notification_reads")).Count.ShouldBe(3);
        (await SweepAsync()).ShouldBe(0, "nothing is old yet");
        await Database.QueryAsync($"UPDATE approval_notifications SET created_at = {Old}");

        (await SweepAsync()).ShouldBe(2);
        (await Database.CountAsync("approval_notifications", decided)).ShouldBe(0);
        (await Database.CountAsync("approval_notifications", waiting)).ShouldBe(1);
        (await notifications.ListAsync(Some.Ann, false, 10, null, default)).ShouldHaveSingleItem().ReadAt.ShouldNotBeNull();
        (await Database.QueryAsync("SELECT principal FROM notification_reads")).Count.ShouldBe(1);
        (await Database.CountAsync("approval_audit_log", decided)).ShouldBeGreaterThan(1);
        (await LoadAsync(decided)).ShouldNotBeNull();
    }

    [Fact]
    public async Task Retention_keeps_notifications_while_the_approval_has_one_to_send()
    {
        var (sending, expanding) = (await NotifiedAsync(), await NotifiedAsync(isDecided: false));
        var approval = (await LoadAsync(expanding))!;
        (await AppendAsync(CommandSteps.Next(approval, await NowAsync(), Some.Cancel()))).ShouldBeTrue();
        await Database.QueryAsync($"UPDATE approval_notifications SET created_at = {Old}");
        await Database.QueryAsync($"UPDATE approval_notifications SET status = 'pending' WHERE event = 'decided' AND approval_id = {Database.Literal(sending)}");
        (await SweepAsync()).ShouldBe(0);

        await Database.QueryAsync("UPDATE approval_notifications SET status = 'failed' WHERE status = 'pending'");
        await NotifyAsync(expanding);
        (await SweepAsync()).ShouldBe(3, "all but what was told of the decision just now");
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Retention_deletes_each_notification_once_if_several_nodes_run_it()
    {
        for (var i = 0; i < 3; i++)
            await NotifiedAsync(copies: 700);
        await Database.QueryAsync($"UPDATE approval_notifications SET created_at = {Old}");
        var removed = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => SweepAsync()));
        removed.Sum().ShouldBe(3 * 2 * 700);
        (await Database.QueryAsync("SELECT id FROM approval_notifications")).ShouldBeEmpty();
    }

    [Fact]
    public async Task Retention_deletes_people_who_were_not_seen_for_long_unless_their_rights_still_matter()
    {
        await CreatedAsync();
        await SawAsync("recent", Roles.Approver, 1, "security");
        await SawAsync("member", Roles.Approver, 1, "security");
        await SawAsync("alone", Roles.Approver, 1, "security", "legal");
        await SawAsync("nowhere", Roles.Approver, 1);
        await SawAsync("no-approver", Roles.Requester, 1);
        await SawAsync("lost-a-group", Roles.Approver, 1, "security");
        await SawAsync("lost-a-group", Roles.Approver, 2);
        await SawAsync("ann", Roles.Approver, 1);
        (await SweepAsync(RetainedKind.People)).ShouldBe(0, "all were seen just now");

        await Database.QueryAsync($"UPDATE known_people SET seen_at = {Old} WHERE person <> 'user:recent'");
        (await SweepAsync(RetainedKind.People)).ShouldBe(2);
        (await Database.QueryAsync("SELECT person FROM known_people ORDER BY person")).Select(row => row[0])
            .ShouldBe(["user:alone", "user:ann", "user:lost-a-group", "user:no-approver", "user:recent"]);

        await SawAsync("member", Roles.Approver, 3, "security");
        (await People.FindAsync(Principal.User("member"), default))!.Rights.Groups.ShouldBe([Principal.Group("security")]);
    }

    [Fact]
    public async Task Retention_keeps_people_who_are_seen_while_it_runs()
    {
        for (var round = 1; round <= Rounds.Of(20); round++)
        {
            await Task.WhenAll(Enumerable.Range(0, 10).Select(i => SawAsync("p" + i, Roles.Approver, round)));
            await Database.QueryAsync($"UPDATE known_people SET seen_at = {Old}");
            var names = Enumerable.Range(0, 10).Select(i => Seen("p" + i, Roles.Approver, round)).ToList();
            await Task.WhenAll(SweepAsync(RetainedKind.People), People.RecordAsync(names, default));
            (await Database.QueryAsync("SELECT person FROM known_people")).Count.ShouldBe(10);
        }
    }

    [Fact]
    public async Task Retention_enables_destinations_that_were_disabled_long_ago()
    {
        await Database.QueryAsync($"INSERT INTO disabled_destinations (channel, destination, reason, since) VALUES ('webhook', 'old', 'gone', {Old})");
        await Database.QueryAsync($"INSERT INTO disabled_destinations (channel, destination, reason, since) SELECT 'webhook', 'new', 'gone', updated_at FROM approval_requests WHERE id = {Database.Literal((await CreatedAsync()).Id)}");
        (await SweepAsync(RetainedKind.Destinations)).ShouldBe(1);
        (await Database.QueryAsync("SELECT destination FROM disabled_destinations")).ShouldHaveSingleItem()[0].ShouldBe("new");
    }

    /// <summary>Creates an approval whose id is 100 days old, with in-app notifications for Ann.</summary>
    private async Task<Guid> NotifiedAsync(bool isDecided = true, int copies = 1)
    {
        var now = await NowAsync();
        var created = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(now.AddDays(-100)), now));
        await NotifyAsync(created.Id, copies);
        if (isDecided)
        {
            (await AppendAsync(CommandSteps.Next(created, now, Some.Cancel()))).ShouldBeTrue();
            await NotifyAsync(created.Id, copies);
        }

        return created.Id;
    }

    /// <summary>Writes in-app notifications for the outbox message of the approval.</summary>
    private async Task NotifyAsync(Guid id, int copies = 1)
    {
        var outbox = Services.GetRequiredService<IOutbox>();
        var message = (await outbox.ReadAsync(WorkQuery.Of([id], 10), people => people, default)).ShouldHaveSingleItem();
        var deliveries = Enumerable.Range(0, copies).Select(i => i == 0 ? "user:ann" : "user:ann-" + i).Select(recipient =>
            new NewDelivery
            {
                Id = Guid.NewGuid(),
                Event = message.Event,
                Recipient = recipient,
                Channel = "in-app",
                Destination = recipient,
                Template = "approval-requested",
                Status = DeliveryStatus.Sent,
                IsVoteRequest = message.Event == NotificationKind.Requested,
            });
        (await outbox.WriteAsync([new DeliveryPlan(message, [.. deliveries], [], [])], default)).ShouldBe([id]);
    }

    private async Task<int> SweepAsync(RetainedKind kind = RetainedKind.Notifications)
    {
        var removed = 0;
        await foreach (var batch in Retention.SweepAsync(Age, default))
        {
            batch.Count.ShouldBeInRange(0, 500);
            removed += batch.Kind == kind ? batch.Count : 0;
        }

        return removed;
    }

    private Task SawAsync(string name, Roles roles, int minute, params string[] groups) => People.RecordAsync([Seen(name, roles, minute, groups)], default);

    private static SeenPerson Seen(string name, Roles roles, int minute, params string[] groups) => new(
        Principal.User(name), new KnownRights(groups.Select(Principal.Group).ToHashSet(), roles, DateTimeOffset.UnixEpoch.AddMinutes(minute), IsDated: true));
}
