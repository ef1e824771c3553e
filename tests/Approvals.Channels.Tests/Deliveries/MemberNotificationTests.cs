using Approvals.Application.Access;
using Approvals.Application.Deliveries;
using Approvals.Channels.Deliveries;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.Notifications;
using Approvals.Domain.Policy;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.Tests.Deliveries;

/// <summary>Messages to the members of a group, from the event to the channel.</summary>
[Trait("Tier", "CI")]
public sealed class MemberNotificationTests : IAsyncLifetime
{
    private static readonly Principal Security = Principal.Group("security");
    private static readonly Principal Legal = Principal.Group("legal");
    private static readonly Caller Ann = Some.Person("ann@example.com", Roles.Approver, "security");
    private static readonly Caller Bob = Some.Person("bob@example.com", Roles.Approver, "security");
    private static readonly Caller Cleo = Some.Person("cleo@example.com", Roles.Approver, "security");

    private MemberNode site = null!;

    private DeliveryNode Node => site.Node;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await site.DisposeAsync();

    [Fact]
    public async Task Group_of_50_is_notified_and_a_group_of_51_gets_one_failure_that_names_the_limit()
    {
        site = await MemberNode.StartAsync(MemberNode.Defaults);
        for (var number = 0; number < 50; number++)
            await site.Writes.ShowAsync(Principal.User($"user{number}@example.com"), Roles.Approver, Security);

        await SettledAsync(await Node.CreateAsync(Request(1, Security)));
        site.Email.Messages.Select(message => message.Destination).Distinct().Count().ShouldBe(50);

        await site.Writes.ShowAsync(Ann.Self, Roles.Approver, Security);
        foreach (var request in new[] { Request(1, Security), Request(1) })
        {
            var log = await SettledAsync(await Node.CreateAsync(request));
            var failure = log.Where(delivery => delivery is { Channel: "email", Event: "requested" }).ShouldHaveSingleItem();
            failure.Status.ShouldBe(DeliveryStatus.Failed);
            failure.LastError.ShouldNotBeNull().ShouldContain("more than 50");
            failure.LastError.ShouldContain("Channels:MaxGroupRecipients");
        }

        site.Email.Messages.Count.ShouldBe(50);
    }

    [Fact]
    public async Task Limit_of_zero_turns_member_notifications_off()
    {
        await StartAsync(new ChannelsOptions { Delivery = DeliveryNode.Patient, MaxGroupRecipients = 0 }, Ann);

        var log = await SettledAsync(await Node.CreateAsync(Request(1, Security)));

        log.Select(DeliveryNode.Text).ShouldContain(
            "requested email group:security Failed 0 group:security has no address for email. Add one under Channels:Groups:security.");
        site.Email.Messages.ShouldBeEmpty();
    }

    [Fact]
    public async Task Members_are_asked_again_by_reminders_and_escalations_but_get_no_news()
    {
        await StartAsync(MemberNode.Defaults, Ann, Bob);
        await site.Writes.JoinAsync(Cleo.Self.Name, Roles.Approver, Legal);
        var id = await Node.CreateAsync(Request(2, Security) with { Escalation = [new EscalationLevel(0, [Legal])] });
        await SettledAsync(id, "escalated");
        await Node.AskAsync(id, Some.Approve(Ann));
        await Node.AskAsync(id, new Domain.ApprovalCommand.Remind(Some.Requester));
        await SettledAsync(id, "reminder");
        await Node.AskAsync(id, Some.Cancel());

        var log = await SettledAsync(id, "decided");

        site.Email.Messages.Select(message => $"{message.Event} {message.Destination}").ShouldBe(
            [
                "Requested ann@example.com", "Requested bob@example.com", "Escalated cleo@example.com", "Reminder bob@example.com",
                "Reminder cleo@example.com", "Decided ann@example.com",
            ],
            ignoreOrder: true);
        log.ShouldNotContain(delivery => delivery.Recipient!.StartsWith("group:") && delivery.Status == DeliveryStatus.Failed);
    }

    [Fact]
    public async Task Message_after_quiet_hours_is_dropped_for_a_former_member_and_is_a_link_for_a_stale_member()
    {
        await StartAsync(MemberNode.Defaults, Ann, Bob, Cleo);
        var now = TimeProvider.System.GetUtcNow();
        var quiet = new PersonalPreferences(QuietHours: new QuietHours($"{now.AddHours(-1):HH}:00", $"{now.AddHours(3):HH}:00", "UTC"));
        foreach (var member in new[] { Ann, Bob, Cleo })
            await Node.Preferences.PutAsync(member.Self, quiet, default);
        var id = await Node.CreateAsync(Request(1, Security));
        await Node.LogAsync(id, all => all.Count(delivery => delivery.Status == DeliveryStatus.Pending) == 3);

        await Databases.AgeCredentialsAsync(site.Database);
        await site.Writes.ShowAsync(Ann.Self, Roles.Approver, Security);
        await site.Writes.ShowAsync(Bob.Self, Roles.Approver);
        await Databases.EndWaitsAsync(site.Database);

        (await SettledAsync(id)).Select(DeliveryNode.Text)
            .ShouldContain("requested email user:bob@example.com Dropped 0 The recipient cannot vote on this request.");
        site.Email.Messages.Select(Described).ShouldBe(["ann@example.com content", "cleo@example.com link"], ignoreOrder: true);
    }

    [Fact]
    public async Task Retry_is_dropped_after_the_member_has_lost_the_role()
    {
        var retry = new RetryOptions { Schedule = [TimeSpan.FromHours(1)] };
        await StartAsync(new ChannelsOptions { Delivery = DeliveryNode.Patient, Retry = retry }, Ann);
        site.Email.Answer = (_, _) => FakeChannel.Later();
        var id = await Node.CreateAsync(Request(1, Security));
        await Node.LogAsync(id, all => all.Any(delivery => delivery is { Channel: "email", Attempts: 1 }));

        await site.Writes.ShowAsync(Ann.Self, Roles.Requester, Security);
        await Databases.EndWaitsAsync(site.Database);

        (await SettledAsync(id)).Single(delivery => delivery.Channel == "email").Status.ShouldBe(DeliveryStatus.Dropped);
        site.Email.Messages.Count.ShouldBe(1);
    }

    [Fact]
    public async Task Digest_omits_the_requests_of_a_group_that_the_member_has_left()
    {
        var digest = new DigestOptions { After = 1, Window = TimeSpan.FromHours(1) };
        await StartAsync(new ChannelsOptions { Delivery = DeliveryNode.Patient, Digest = digest });
        await site.Writes.ShowAsync(Ann.Self, Roles.Approver, Security, Legal);
        await SettledAsync(await Node.CreateAsync(Request(1, Legal)));
        var held = new List<Guid>();
        foreach (var group in new[] { Security, Legal, Legal })
        {
            held.Add(await Node.CreateAsync(Request(1, group)));
            await Eventually.Async(async () => await Databases.CountHeldAsync(site.Database) == held.Count);
        }

        await site.Writes.ShowAsync(Ann.Self, Roles.Approver, Legal);
        await Databases.EndWaitsAsync(site.Database);

        await Eventually.Async(() => site.Email.Messages.Count == 2);
        site.Email.Messages.Last().Digest.Select(part => part.ApprovalId).ShouldBe(held[1..]);
        (await SettledAsync(held[0])).Single(delivery => delivery.Channel == "email").Status.ShouldBe(DeliveryStatus.Dropped);
    }

    [Fact]
    public async Task Card_keeps_its_buttons_for_a_member_and_loses_its_content_for_a_former_member()
    {
        await StartAsync(MemberNode.Defaults, Ann, Bob, Cleo);
        var id = await Node.CreateAsync(Request(2, Security) with { NotifyChannels = ["slack"] });
        await SettledAsync(id);

        await site.Writes.ShowAsync(Cleo.Self, Roles.Approver);
        await Node.AskAsync(id, Some.Approve(Ann));

        await Eventually.Async(() => site.Slack.Messages.Count(message => message.UpdateOnly) == 3);
        site.Slack.Messages.Where(message => message.UpdateOnly).Select(message => $"{Described(message)} {message.IsVoteRequest}")
            .ShouldBe(["ann@example.com content False", "bob@example.com content True", "cleo@example.com link False"], ignoreOrder: true);
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(2, 1)]
    public async Task Vote_of_a_member_who_is_out_of_office_is_delegated_only_if_the_others_are_too_few(int quorum, int delegations)
    {
        await StartAsync(MemberNode.Defaults, Ann, Bob);
        var now = TimeProvider.System.GetUtcNow();
        var away = new OutOfOfficePeriod(now.AddDays(-1), now.AddDays(1), Cleo.Self.Text);
        await Node.Preferences.PutAsync(Ann.Self, new PersonalPreferences(OutOfOffice: away), default);
        await Node.Services.GetRequiredService<AccessCache>().CommittedAsync();

        var log = await SettledAsync(await Node.CreateAsync(Request(quorum, Security)));

        log.Where(delivery => delivery is { Channel: "email", Status: DeliveryStatus.Sent } && delivery.Recipient != "user:ci")
            .Select(delivery => delivery.Recipient)
            .ShouldBe([Bob.Self.Text, .. Enumerable.Repeat(Cleo.Self.Text, delegations)], ignoreOrder: true);
    }

    [Fact]
    public async Task Nothing_fails_if_one_member_is_the_requester_and_the_other_is_away_with_a_delegate()
    {
        var farah = Some.Person("farah@example.com", Roles.Approver | Roles.Requester, "finance");
        var gus = Some.Person("gus@example.com", Roles.Approver, "finance");
        await StartAsync(MemberNode.Defaults, farah, gus, Cleo);
        var now = TimeProvider.System.GetUtcNow();
        var away = new OutOfOfficePeriod(now.AddDays(-1), now.AddDays(1), Cleo.Self.Text);
        await Node.Preferences.PutAsync(gus.Self, new PersonalPreferences(OutOfOffice: away), default);
        await Node.Services.GetRequiredService<AccessCache>().CommittedAsync();
        var id = Guid.CreateVersion7();
        var request = Request(1, Principal.Group("finance")) with { Requester = farah.Self, NotifyChannels = ["in-app", "email", "slack"] };

        await Node.AskAsync(id, new Domain.ApprovalCommand.Create(farah, request, MinimumPolicy.None));

        (await SettledAsync(id, "delegated")).ShouldNotContain(delivery => delivery.Status == DeliveryStatus.Failed);
        site.Email.Messages.ShouldHaveSingleItem().Destination.ShouldBe("cleo@example.com");
        (await Node.Notifications.CountUnreadAsync(gus, default)).ShouldBe(0);
    }

    [Fact]
    public async Task Member_who_has_approved_is_notified_of_a_comment_on_every_channel()
    {
        await StartAsync(MemberNode.Defaults, Ann, Cleo);
        var id = await Node.CreateAsync(Request(2, Security) with { NotifyChannels = ["in-app", "email", "slack"] });
        await Node.AskAsync(id, Some.Approve(Ann));

        await Node.AskAsync(id, new Domain.ApprovalCommand.AddComment(Cleo, "Stop, wrong account"));

        (await SettledAsync(id, "commented"))
            .Where(delivery => delivery is { Event: "commented", Recipient: "user:ann@example.com", Status: DeliveryStatus.Sent })
            .Select(delivery => delivery.Channel)
            .ShouldBe(["in-app", "email", "slack"], ignoreOrder: true);
    }

    [Fact]
    public async Task Comment_reaches_a_voter_without_waiting_for_a_digest()
    {
        var digest = new DigestOptions { After = 1, Window = TimeSpan.FromHours(1) };
        await StartAsync(new ChannelsOptions { Delivery = DeliveryNode.Patient, Digest = digest }, Ann, Cleo);
        var id = await Node.CreateAsync(Request(2, Security));
        await SettledAsync(id);
        await Node.AskAsync(id, Some.Approve(Ann));

        await Node.AskAsync(id, new Domain.ApprovalCommand.AddComment(Cleo, "Stop, wrong account"));

        await Eventually.Async(() => site.Email.Messages.Count(message => message.Recipient == Ann.Self.Text) == 2);
    }

    [Fact]
    public async Task Request_whose_timeout_approves_never_waits_for_a_digest()
    {
        var digest = new DigestOptions { After = 1, Window = TimeSpan.FromHours(1) };
        await StartAsync(new ChannelsOptions { Delivery = DeliveryNode.Patient, Digest = digest }, Ann);
        await SettledAsync(await Node.CreateAsync(Request(1, Security)));

        await Node.CreateAsync(Request(1, Security) with { TimeoutMs = 86_400_000, TimeoutAction = TimeoutAction.Approve });

        await Eventually.Async(() => site.Email.Messages.Count(message => message.Recipient == Ann.Self.Text) == 2);
    }

    private async Task StartAsync(ChannelsOptions options, params Caller[] members)
    {
        site = await MemberNode.StartAsync(options);
        foreach (var member in members)
            await site.Writes.ShowAsync(member.Self, member.Roles, [.. member.Groups]);
    }

    private static ApprovalRequest Request(int quorum, params Principal[] from) =>
        Some.Request(timeoutMs: null) with { Stages = [new Stage(null, [new Rule(from, quorum)])], NotifyChannels = ["in-app", "email"] };

    private Task<IReadOnlyList<DeliveryRecord>> SettledAsync(Guid id, string kind = "requested") => Node.LogAsync(
        id, all => all.Any(delivery => delivery.Event == kind) && all.All(delivery => delivery.Status != DeliveryStatus.Pending));

    private static string Described(OutgoingMessage message) =>
        $"{message.Destination} {(message is { IsLinkOnly: true, IsMinimal: true } ? "link" : "content")}";
}
