using System.Text.Json.Nodes;
using Approvals.Application.AdminLog;
using Approvals.Application.Groups;
using Approvals.Application.Silence;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Principals;
using Approvals.Storage.AdminLog;
using Approvals.Storage.Tests.Journal;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Silence;

/// <summary>The stored evidence for approval by timeout.</summary>
public abstract class SilenceContract : JournalContract
{
    private static readonly DateTimeOffset LongAgo = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly Principal Team = Principal.Group("team");

    private ISilenceStore Store => Services.GetRequiredService<ISilenceStore>();

    private ILocalGroupStore Groups => Services.GetRequiredService<ILocalGroupStore>();

    [Fact]
    public async Task Availability_starts_at_the_end_of_the_latest_gap()
    {
        (await Store.ReadAvailableSinceAsync(default)).ShouldBeNull();
        foreach (var seconds in new[] { 1, 3, 2 })
            await Store.RecordGapAsync(LongAgo.AddSeconds(seconds), default);

        (await Store.ReadAvailableSinceAsync(default)).ShouldBe(LongAgo.AddSeconds(3));
    }

    [Fact]
    public async Task Instant_in_the_future_is_replaced_after_the_clock_was_set_back()
    {
        await Store.RecordGapAsync((await NowAsync()).AddDays(1), default);
        await Store.RecordGapAsync(LongAgo, default);

        (await Store.ReadAvailableSinceAsync(default)).ShouldBe(LongAgo);
    }

    [Fact]
    public async Task Changes_name_the_people_and_groups_whose_access_changed_since_a_time()
    {
        await Groups.AddAsync(Team, LoggedWrites.Call, default);
        await LogAsync("account.deactivated", Some.Ann.Self.Text);
        await LogAsync("account.unlocked", Some.Bob.Self.Text);
        await LogAsync("node.drained", "node:a");
        var now = await NowAsync();

        var changes = await Store.ReadChangesAsync(LongAgo, default);

        changes.Keys.ShouldBe([Team, Some.Ann.Self], ignoreOrder: true);
        changes[Some.Ann.Self].ShouldBeInRange(changes[Team], now);
        (await Store.ReadChangesAsync(changes[Some.Ann.Self], default)).Keys.ShouldContain(Some.Ann.Self);
        (await Store.ReadChangesAsync(now.AddSeconds(1), default)).ShouldBeEmpty();
    }

    [Fact]
    public async Task New_or_removed_member_does_not_change_the_group_for_its_other_members()
    {
        await LogAsync("group.member-added", Team.Text, new JsonObject { ["member"] = Some.Ann.Self.Text });
        await LogAsync("group.member-removed", Team.Text);

        (await Store.ReadChangesAsync(LongAgo, default)).Keys.ShouldBe([Some.Ann.Self]);
    }

    [Fact]
    public async Task Deleted_group_stays_known_from_the_log()
    {
        await Groups.AddAsync(Team, LoggedWrites.Call, default);
        await Groups.RemoveAsync(Team, LoggedWrites.Call, default);

        (await Store.IsLoggedAsync(Team, default)).ShouldBeTrue();
        (await Store.IsLoggedAsync(Principal.Group("other"), default)).ShouldBeFalse();
    }

    [Fact]
    public async Task Group_is_reached_only_by_an_accepted_request_to_vote_in_a_shared_destination()
    {
        var approval = await CreatedAsync();
        await AddDeliveryAsync(approval, "group:sent", "slack", "sent");
        await AddDeliveryAsync(approval, "group:pending", "slack", "pending");
        await AddDeliveryAsync(approval, "group:failed", "slack", "failed");
        await AddDeliveryAsync(approval, "group:inbox", "in-app", "sent");
        await AddDeliveryAsync(approval, "group:hook", "webhook", "sent");
        await AddDeliveryAsync(approval, "group:informed", "slack", "sent", asks: false);
        await AddDeliveryAsync(approval, "user:ann", "slack", "sent");
        await AddDeliveryAsync(await CreatedAsync(), "group:other", "slack", "sent");

        (await ReachedAsync(approval, withPending: false)).ShouldBe(["group:sent"]);
        (await ReachedAsync(approval, withPending: true)).ShouldBe(["group:pending", "group:sent"], ignoreOrder: true);
        (await ReachedAsync(approval with { Revision = approval.Revision + 1 }, withPending: true)).ShouldBeEmpty("a later stage is open");
    }

    [Fact]
    public async Task No_message_stands_for_a_group_on_a_server_with_local_groups()
    {
        var approval = await CreatedAsync();
        await AddDeliveryAsync(approval, "group:sent", "slack", "sent");
        await Groups.AddAsync(Team, LoggedWrites.Call, default);

        (await ReachedAsync(approval, withPending: true)).ShouldBeEmpty();
    }

    [Fact]
    public async Task No_message_stands_for_a_group_once_a_local_account_has_groups()
    {
        var approval = await CreatedAsync();
        await AddDeliveryAsync(approval, "group:sent", "slack", "sent");
        var members = new MemberWrites(Services);
        await members.JoinAsync("ann", Roles.Approver);
        (await ReachedAsync(approval, withPending: false)).ShouldBe(["group:sent"]);

        await members.JoinAsync("bob", Roles.Approver, Team);

        (await ReachedAsync(approval, withPending: false)).ShouldBeEmpty();
    }

    private async Task<IEnumerable<string>> ReachedAsync(Approval approval, bool withPending) =>
        (await Store.FindReachedGroupsAsync(approval, withPending, default)).Select(group => group.Text);

    private Task LogAsync(string type, string subject, JsonObject? after = null) => Services.GetRequiredService<IAdminLog>()
        .AppendAsync(LoggedWrites.Call, [new AdminChange(type, subject, null, after)], approvalId: null, default);

    private Task<int> AddDeliveryAsync(Approval approval, string recipient, string channel, string status, bool asks = true) =>
        Services.GetRequiredService<SqlDatabase>().Requests.ExecuteAsync(
            """
            INSERT INTO approval_notifications (
              id, approval_id, version, priority, shard, created_at, event, recipient, channel, destination, template, fallbacks, asks,
              status)
            VALUES (@delivery, @Id, @Revision, 0, 0, @CreatedAt, 'requested', @recipient, @channel, @recipient, '', '{}', @asks, @status)
            """,
            new { delivery = Guid.NewGuid(), approval.Id, approval.Revision, approval.CreatedAt, recipient, channel, asks, status },
            default);
}
