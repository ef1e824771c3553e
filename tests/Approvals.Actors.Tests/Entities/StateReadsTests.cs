using Approvals.Actors.Entities;
using Approvals.Actors.Tests.Support;
using Approvals.Application.Journal;
using Approvals.Application.Timers;
using Approvals.Testing;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Actors.Tests.Entities;

public sealed class StateReadsTests : IDisposable
{
    private readonly FakeJournal journal;
    private readonly StateReads reads;

    public StateReadsTests()
    {
        var time = new FakeTimeProvider(new DateTimeOffset(2026, 1, 1, 12, 0, 0, TimeSpan.Zero));
        journal = new FakeJournal(time);
        reads = new StateReads(journal, new DatabaseClock(time), time);
    }

    public void Dispose() => reads.Dispose();

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Thousand_entities_that_recover_at_once_share_a_few_queries()
    {
        var created = CommandSteps.Create(Guid.CreateVersion7(), journal.Now).After;
        journal.Store(created);
        var held = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        journal.LoadsHeld = held.Task;
        var others = Enumerable.Range(0, 999).Select(_ => reads.ReadAsync(Guid.CreateVersion7())).ToList();
        var own = reads.ReadAsync(created.Id);
        held.SetResult();
        (await own).ShouldBe(created);
        (await Task.WhenAll(others)).ShouldAllBe(state => state == null);
        journal.Loads.Count.ShouldBeLessThanOrEqualTo(3);
        await Eventually.Async(() => reads.Count == 0, because: "reads that have ended are still counted");
    }

    [Fact]
    public async Task State_for_an_answer_is_checked_if_a_standby_may_lack_it()
    {
        var created = CommandSteps.Create(Guid.CreateVersion7(), journal.Now).After;
        journal.Store(created);
        (await reads.ReadConfirmedAsync(created.Id)).ShouldBe(created);
        journal.Appended.ShouldBeEmpty();
        journal.HasStandby = true;
        (await reads.ReadConfirmedAsync(created.Id)).ShouldBe(created);
        journal.Appended.ShouldHaveSingleItem().IsCheck.ShouldBeTrue();
        (await reads.ReadConfirmedAsync(Guid.CreateVersion7())).ShouldBeNull();
    }

    [Fact]
    public async Task Failed_reads_leave_their_places_to_later_ones()
    {
        var id = Guid.CreateVersion7();
        journal.Down = true;
        for (var i = 0; i < 10; i++)
        {
            await Should.ThrowAsync<JournalUnavailableException>(reads.ReadAsync(id));
            await Should.ThrowAsync<JournalUnavailableException>(reads.ReadSettledAsync(id, journal.Now));
        }

        journal.Down = false;
        (await reads.ReadAsync(id)).ShouldBeNull();
        (await reads.ReadSettledAsync(id, journal.Now)).ShouldBeNull();
        await Eventually.Async(() => reads.Count == 0, because: "reads that have ended are still counted");
    }
}
