using Approvals.Actors.Changes;
using Approvals.Actors.Tests.Support;
using Approvals.Application.Changes;
using Approvals.Domain;
using Approvals.Testing;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Actors.Tests.Changes;

public sealed class ChangeFeedTests
{
    private readonly ChangeFeed feed = new();
    private readonly Guid id = Guid.CreateVersion7();

    [Fact]
    public async Task Subscriber_receives_a_change_at_once()
    {
        using var subscription = feed.Subscribe(id);
        var next = subscription.NextAsync(CancellationToken.None);
        next.IsCompleted.ShouldBeFalse();
        feed.Publish(new Change(id, 2, null));
        (await next).Version.ShouldBe(2);
    }

    [Fact]
    public async Task Unread_changes_are_merged_into_the_newest()
    {
        using var subscription = feed.Subscribe(id);
        feed.Publish(new Change(id, 2, null));
        feed.Publish(new Change(id, 3, null));
        (await subscription.NextAsync(CancellationToken.None)).Version.ShouldBe(3);
        subscription.NextAsync(CancellationToken.None).IsCompleted.ShouldBeFalse();
    }

    [Fact]
    public async Task Change_after_a_cancelled_wait_is_delivered_to_the_next_wait()
    {
        using var subscription = feed.Subscribe(id);
        using var cancellation = new CancellationTokenSource();
        var cancelled = subscription.NextAsync(cancellation.Token);
        await cancellation.CancelAsync();
        await Should.ThrowAsync<OperationCanceledException>(cancelled);
        feed.Publish(new Change(id, 2, null));
        (await subscription.NextAsync(CancellationToken.None)).Version.ShouldBe(2);
    }

    [Fact]
    public void Change_with_an_old_version_is_not_delivered_again()
    {
        using var subscription = feed.Subscribe(id);
        feed.Publish(new Change(id, 3, null));
        _ = subscription.NextAsync(CancellationToken.None);
        feed.Publish(new Change(id, 3, null));
        feed.Publish(new Change(id, 2, null));
        subscription.NextAsync(CancellationToken.None).IsCompleted.ShouldBeFalse();
    }

    [Fact]
    public void Feed_keeps_nothing_of_a_disposed_subscription()
    {
        feed.Subscribe(id).Dispose();
        feed.Count.ShouldBe(0);
    }

    [Fact]
    public async Task Subscriber_misses_no_change_while_others_subscribe_and_leave()
    {
        for (var i = 0; i < 2_000; i++)
        {
            var leaving = feed.Subscribe(id);
            var leave = Task.Run(leaving.Dispose);
            using var staying = feed.Subscribe(id);
            await leave;
            feed.Publish(new Change(id, 1, null));
            (await staying.NextAsync(CancellationToken.None).WaitAsync(Patience.Deadline)).Version.ShouldBe(1);
        }
    }

    [Fact]
    public async Task Vote_that_does_not_decide_is_published_as_pending()
    {
        var time = new FakeTimeProvider();
        await using var node = new Support.Node(new FakeJournal(time), time);
        var created = await node.Created();
        using var subscription = node.Feed.Subscribe(created);
        var next = subscription.NextAsync(CancellationToken.None);
        await node.Ask(created, Some.Approve(Some.Ann));
        (await next).ShouldBe(new Change(created, 2, null, IsPending: true));
    }

    [Fact]
    public async Task Deciding_vote_is_published_with_the_decision()
    {
        var time = new FakeTimeProvider();
        await using var node = new Support.Node(new FakeJournal(time), time);
        var created = await node.Created(Some.Create(Some.Request(min: 1)));
        using var subscription = node.Feed.Subscribe(created);
        var next = subscription.NextAsync(CancellationToken.None);
        await node.Ask(created, Some.Approve(Some.Ann));
        (await next).Decided!.Decision.Outcome.ShouldBe(Outcome.Approved);
    }
}
