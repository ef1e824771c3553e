using Approvals.Application.People;
using Approvals.Channels.Tests.Support;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.Tests.Deliveries;

/// <summary>The in-app notifications of a person, on both databases.</summary>
public abstract class NotificationStoreTests(string provider) : IAsyncLifetime
{
    private DatabaseOptions database = null!;
    private DeliveryNode node = null!;

    public async Task InitializeAsync()
    {
        database = await Databases.NewAsync(provider);
        node = await DeliveryNode.StartAsync(database, new ChannelsOptions(), []);
    }

    public async Task DisposeAsync()
    {
        await node.DisposeAsync();
        Databases.Remove(database);
    }

    [Fact]
    public async Task Read_tracking_is_per_person()
    {
        await AddBobToSecurityAsync();
        var id = await node.CreateAsync(SomeRequests.Of([Principal.Group("security")], "in-app"));
        await node.LogAsync(id, all => all is [{ Status: DeliveryStatus.Sent }]);
        var cleo = Some.Person("cleo@example.com", Roles.Approver, "security");
        var notification = (await node.Notifications.ListAsync(SomeRequests.Bob, true, 10, null, default)).ShouldHaveSingleItem();
        (notification.ApprovalId, notification.Event, notification.Recipient, notification.ReadAt).ShouldBe((id, "requested", "group:security", null));

        var read = await node.Notifications.MarkReadAsync(SomeRequests.Bob, notification.Id, default);
        read!.ReadAt.ShouldNotBeNull();
        (await node.Notifications.MarkReadAsync(SomeRequests.Bob, notification.Id, default))!.ReadAt.ShouldBe(read.ReadAt, "the first reading counts");
        (await node.Notifications.CountUnreadAsync(SomeRequests.Bob, default)).ShouldBe(0);
        (await node.Notifications.ListAsync(SomeRequests.Bob, true, 10, null, default)).ShouldBeEmpty();
        (await node.Notifications.CountUnreadAsync(cleo, default)).ShouldBe(1);
        (await node.Notifications.MarkAllReadAsync(cleo, null, default)).ShouldBe(1);
        (await node.Notifications.CountUnreadAsync(cleo, default)).ShouldBe(0);
        (await node.Notifications.MarkReadAsync(SomeRequests.Ann, notification.Id, default)).ShouldBeNull("it is not hers");
        (await node.LogAsync(id)).Single().Status.ShouldBe(DeliveryStatus.Read);
    }

    [Fact]
    public async Task Notifications_that_are_newer_than_the_given_one_stay_unread()
    {
        for (var i = 0; i < 2; i++)
            await node.LogAsync(await node.CreateAsync(SomeRequests.Of([SomeRequests.Bob.Self], "in-app")), all => all is [{ Status: DeliveryStatus.Sent }]);
        var shown = await node.Notifications.ListAsync(SomeRequests.Bob, true, 10, null, default);
        shown.Count.ShouldBe(2);

        (await node.Notifications.MarkAllReadAsync(SomeRequests.Bob, Guid.NewGuid(), default)).ShouldBe(0);
        (await node.Notifications.MarkAllReadAsync(SomeRequests.Bob, shown[1].Id, default)).ShouldBe(1);
        (await node.Notifications.ListAsync(SomeRequests.Bob, true, 10, null, default)).ShouldHaveSingleItem().Id.ShouldBe(shown[0].Id);
        (await node.Notifications.MarkAllReadAsync(SomeRequests.Bob, shown[0].Id, default)).ShouldBe(1);
    }

    private Task AddBobToSecurityAsync() => node.Services.GetRequiredService<IKnownPeopleStore>().RecordAsync(
        [new SeenPerson(SomeRequests.Bob.Self, new KnownRights(new HashSet<Principal> { Principal.Group("security") }, Roles.Approver, DateTimeOffset.UnixEpoch.AddDays(1), IsDated: true))], default);

    [Fact]
    public async Task New_notifications_are_found_by_their_recipients()
    {
        var id = await node.CreateAsync(SomeRequests.Of([SomeRequests.Ann.Self, SomeRequests.Bob.Self], "in-app"));
        var sent = await node.LogAsync(id, all => all.Count == 2 && all.All(delivery => delivery.Status == DeliveryStatus.Sent));
        var (ann, bob) = (SomeRequests.Ann.Self.Text, SomeRequests.Bob.Self.Text);
        (await node.Notifications.ArrivalsAsync([ann, bob, "user:nobody"], TimeSpan.FromMinutes(5), default)).Select(arrival => arrival.Recipient)
            .ShouldBe([ann, bob], ignoreOrder: true);
        var own = (await node.Notifications.ArrivalsAsync([bob], TimeSpan.FromMinutes(5), default)).ShouldHaveSingleItem();
        own.Id.ShouldBe(sent.Single(delivery => delivery.Recipient == bob).Id);
        (await node.Notifications.ArrivalsAsync([ann, bob], TimeSpan.Zero, default)).ShouldBeEmpty("all of it is older");
    }

    [Fact]
    public async Task Notification_to_a_person_and_to_their_group_is_listed_once()
    {
        await AddBobToSecurityAsync();
        var id = await node.CreateAsync(SomeRequests.Of([SomeRequests.Bob.Self, Principal.Group("security")], "in-app"));
        await node.LogAsync(id, all => all.Count == 2 && all.All(delivery => delivery.Status == DeliveryStatus.Sent));
        var asked = (await node.Notifications.ListAsync(SomeRequests.Bob, true, 10, null, default)).ShouldHaveSingleItem();
        asked.Recipient.ShouldBe("user:bob@example.com", "one's own name goes before a group's");
        (await node.Notifications.CountUnreadAsync(SomeRequests.Bob, default)).ShouldBe(1);
        (await node.Notifications.CountUnreadAsync(Some.Person("cleo@example.com", Roles.Approver, "security"), default)).ShouldBe(1);

        await node.AskAsync(id, Some.Approve(SomeRequests.Bob));
        await node.LogAsync(id, all => all.Count(delivery => delivery is { Event: "decided", Status: DeliveryStatus.Sent }) == 2);
        (await node.Notifications.ListAsync(SomeRequests.Bob, false, 10, null, default)).Select(notification => notification.Event).ShouldBe(["decided", "requested"]);
        (await node.Notifications.CountUnreadAsync(SomeRequests.Bob, default)).ShouldBe(0, "the decision is his own");
        (await node.Notifications.ListAsync(SomeRequests.Bob, true, 10, null, default)).ShouldBeEmpty();
        var cleo = Some.Person("cleo@example.com", Roles.Approver, "security");
        (await node.Notifications.CountUnreadAsync(cleo, default)).ShouldBe(0, "the request no longer needs her");
        (await UnreadAsync(cleo)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Request_is_unread_once_for_each_member_whose_vote_it_needs()
    {
        await AddBobToSecurityAsync();
        var security = Principal.Group("security");
        var cleo = Some.Person("cleo@example.com", Roles.Approver, "security");
        var dan = Some.Person("dan@example.com", Roles.Approver, "security");
        var rita = Some.Person("rita@example.com", Roles.Approver | Roles.Requester, "security");
        var request = SomeRequests.Of([security], "in-app") with
        {
            Requester = rita.Self,
            Stages = [new Stage("first", [new Rule([security], 2)]), new Stage("second", [new Rule([SomeRequests.Ann.Self], 1)])],
        };
        var id = Guid.CreateVersion7();

        await NotifyAsync(new ApprovalCommand.Create(rita, request, MinimumPolicy.None), "requested");
        (await UnreadAsync(rita)).ShouldBeEmpty("she cannot vote on her own request");

        await NotifyAsync(Some.Approve(SomeRequests.Bob), "voteCast");
        await NotifyAsync(new ApprovalCommand.Remind(rita), "reminder");
        (await UnreadAsync(SomeRequests.Bob)).ShouldBeEmpty("he has voted");
        (await UnreadAsync(dan)).ShouldBe(["reminder"]);

        await NotifyAsync(Some.Approve(cleo), "stageOpened");
        (await UnreadAsync(dan)).ShouldBeEmpty("his stage has closed");
        (await UnreadAsync(SomeRequests.Ann)).ShouldBe(["stageOpened"]);

        await NotifyAsync(Some.Approve(SomeRequests.Ann), "decided");
        (await UnreadAsync(dan)).ShouldBeEmpty();
        (await UnreadAsync(rita)).ShouldBe(["decided"]);

        async Task NotifyAsync(ApprovalCommand command, string kind)
        {
            await node.AskAsync(id, command);
            await node.LogAsync(id, all => all.Any(delivery => delivery.Event == kind));
        }
    }

    /// <summary>Returns the unread events, and checks that the count and both lists agree.</summary>
    private async Task<string[]> UnreadAsync(Caller reader)
    {
        var unread = await node.Notifications.ListAsync(reader, true, 10, null, default);
        (await node.Notifications.ListAsync(reader, false, 10, null, default)).Where(item => item.ReadAt is null).ShouldBe(unread);
        (await node.Notifications.CountUnreadAsync(reader, default)).ShouldBe(unread.Count);
        return [.. unread.Select(item => item.Event)];
    }
}
