using Approvals.Api.Changes;
using Approvals.Application.Reading;
using Approvals.Domain.Inbox;
using Approvals.Domain.Principals;
using Some = Approvals.Testing.Some;

namespace Approvals.Host.Tests.Changes;

public sealed class StreamClientTests
{
    private readonly StreamClient client = new(Some.Ann);
    private readonly Guid id = Guid.CreateVersion7();

    [Fact]
    public void Messages_about_one_approval_are_merged_into_the_newest()
    {
        client.Put(new StreamMessage("requested", id, 1));
        client.Put(new StreamMessage("decided", id, 3));
        client.Put(new StreamMessage("vote-cast", id, 2));
        var message = client.Take().Messages.ShouldHaveSingleItem();
        (message.Type, message.Version).ShouldBe(("decided", 3));
        message.Types.ShouldNotBeNull("it stands for all three").ShouldBe(["requested", "decided", "vote-cast"]);
        client.Take().Messages.ShouldBeEmpty();
    }

    [Fact]
    public void Messages_are_taken_with_their_position_unless_there_was_a_reset()
    {
        client.Put([new StreamMessage("requested", id, 1)], upTo: 7);
        client.Take().Position.ShouldBe(7);
        client.Put([new StreamMessage("decided", id, 3)], upTo: 9);
        client.Reset();
        client.Take().Position.ShouldBe(0, "the journal may have become shorter");
    }

    [Fact]
    public void Notification_message_is_not_merged_with_a_change_of_the_approval()
    {
        client.Put(new StreamMessage("decided", id, 3));
        client.Put(new StreamMessage("notification", id, 0));
        client.Take().Messages.Count.ShouldBe(2);
    }

    [Fact]
    public void Client_with_a_full_queue_is_slow_and_drops_further_messages()
    {
        for (var i = 0; i < StreamClient.Capacity; i++)
            client.Put(new StreamMessage("requested", Guid.CreateVersion7(), 1));
        client.Put(new StreamMessage("requested", Guid.CreateVersion7(), 1));
        var waiting = client.Take();
        waiting.IsSlow.ShouldBeTrue();
        waiting.Messages.Count.ShouldBe(StreamClient.Capacity);
    }

    [Fact]
    public void Reset_replaces_the_queued_messages()
    {
        client.Put(new StreamMessage("requested", id, 1));
        client.Reset();
        client.Put(new StreamMessage("decided", id, 3));
        var waiting = client.Take();
        waiting.IsReset.ShouldBeTrue();
        waiting.Messages.ShouldHaveSingleItem();
    }

    [Fact]
    public void Decision_is_signalled_until_it_is_taken()
    {
        client.Put(new StreamMessage("decided", id, 3));
        client.Wake();
        IsDecisionSignalled().ShouldBeTrue();
        client.Wake();
        client.Take();
        client.Wake();
        IsDecisionSignalled().ShouldBeFalse();

        bool IsDecisionSignalled() => client.Decided.WaitAsync(CancellationToken.None).IsCompleted;
    }

    [Theory]
    [InlineData("user:ann", "approver", "", "user:ann", true)]
    [InlineData("user:ann", "requester", "", "user:ann", null)]
    [InlineData("user:ann", "approver", "security", "group:security", true)]
    [InlineData("user:ann", "approver", "security", "group:legal", false)]
    [InlineData("user:ann", "approver", "", InboxRow.Anyone, true)]
    [InlineData("user:ann", "requester", "", InboxRow.Anyone, false)]
    [InlineData("user:ci", "requester", "", "user:ann", true)]
    [InlineData("user:ci", "none", "", "user:ann", true)]
    [InlineData("user:eve", "auditor", "", "user:ann", true)]
    [InlineData("user:eve", "operator", "", "user:ann", true)]
    [InlineData("user:eve", "approver", "", "user:ann", false)]
    public void Client_receives_only_changes_that_its_caller_may_read(string self, string role, string group, string reader, bool? receives)
    {
        var caller = new Caller(Principal.Parse(self), group.Length == 0 ? [] : [Principal.Group(group)], Enum.Parse<Roles>(role, ignoreCase: true));
        var (listener, index) = (new StreamClient(caller), new SubscriberIndex());
        var audience = new Audience("user:ci", ["user:nobody", reader]);
        listener.MaySee(audience).ShouldBe(receives);
        index.Add(listener);
        index.FindByAudience(audience).Contains(listener).ShouldBe(receives != false);
        index.Remove(listener);
        index.FindByAudience(audience).ShouldBeEmpty();
        index.Count.ShouldBe(0);
    }
}
