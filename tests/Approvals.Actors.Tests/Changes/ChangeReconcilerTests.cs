using Approvals.Actors.Changes;
using Approvals.Actors.Tests.Support;
using Approvals.Application;
using Approvals.Testing;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Actors.Tests.Changes;

/// <summary>Changes of another node, none of whose signals arrives.</summary>
[Collection(InVirtualTime.Name)]
public sealed class ChangeReconcilerTests : IAsyncLifetime
{
    private readonly FakeTimeProvider time = new(new DateTimeOffset(2026, 1, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly ActorOptions options = new();
    private readonly ChangeFeed feed = new();
    private readonly FakeJournal journal;
    private readonly Reconciliation reconciliation;

    public ChangeReconcilerTests()
    {
        journal = new FakeJournal(time);
        reconciliation = new Reconciliation([new ChangeReconciler(feed, new StoredReader(journal), options)], new BackgroundLoop(time, NullLogger<BackgroundLoop>.Instance), time);
    }

    public Task InitializeAsync() => reconciliation.StartAsync(CancellationToken.None);

    public async Task DisposeAsync()
    {
        await reconciliation.StopAsync(CancellationToken.None);
        reconciliation.Dispose();
    }

    [Fact]
    public async Task Decision_on_another_node_whose_signal_was_lost_is_published_once_by_the_next_poll()
    {
        // The first poll runs on another thread at the start. It must not see the subscription.
        await TestDispatcher.DrainAsync();
        await using var other = new Node(journal, time);
        var id = await other.Created(Some.Create(Some.Request(min: 1)));
        using var subscription = feed.Subscribe(id);
        var next = subscription.NextAsync(CancellationToken.None);
        await other.Ask(id, Some.Approve(Some.Ann));
        await TestDispatcher.DrainAsync();
        next.IsCompleted.ShouldBeFalse("no signal came");

        var votedAt = time.GetUtcNow();
        await time.PassUntil(options.PollInterval / 10, () => next.IsCompleted, "the decision is published");
        (time.GetUtcNow() - votedAt).ShouldBeLessThanOrEqualTo(options.PollInterval * 1.2);
        (await next).Version.ShouldBe(journal.Stored(id)!.Version);

        var again = subscription.NextAsync(CancellationToken.None);
        var later = time.GetUtcNow() + options.PollInterval * 3;
        await time.PassUntil(options.PollInterval / 2, () => time.GetUtcNow() >= later, "three polls pass");
        again.IsCompleted.ShouldBeFalse("nothing has changed since");
    }
}
