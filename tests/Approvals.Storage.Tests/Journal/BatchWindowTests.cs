using Approvals.Storage.Journal;
using Approvals.Testing;

namespace Approvals.Storage.Tests.Journal;

public sealed class BatchWindowTests
{
    private readonly BatchWindow window = new(writers: 1);
    private int waiting = 1;

    [Fact]
    public void Single_entry_does_not_wait()
    {
        window.WaitAsync(() => waiting).IsCompleted.ShouldBeTrue();
        window.Started(0, 1);
        window.WaitAsync(() => waiting).IsCompleted.ShouldBeTrue();
    }

    [Fact]
    public async Task Batch_waits_for_as_many_entries_as_the_batch_that_is_being_committed()
    {
        window.Started(0, 20);
        var filled = window.WaitAsync(() => waiting);
        waiting = 19;
        window.Arrived(waiting);
        filled.IsCompleted.ShouldBeFalse();
        waiting = 20;
        window.Arrived(waiting);
        await filled.WaitAsync(Eventually.DefaultDeadline);
    }

    [Fact]
    public void Large_batch_does_not_wait_although_the_previous_one_was_larger()
    {
        window.Started(0, 60);
        waiting = 32;
        window.WaitAsync(() => waiting).IsCompleted.ShouldBeTrue();
        waiting = 31;
        window.WaitAsync(() => waiting).IsCompleted.ShouldBeFalse();
    }

    [Fact]
    public async Task Batch_stops_waiting_when_the_database_becomes_idle()
    {
        window.Started(0, 20);
        var filled = window.WaitAsync(() => waiting);
        filled.IsCompleted.ShouldBeFalse();
        window.Finished();
        await filled.WaitAsync(Eventually.DefaultDeadline);
    }

    [Fact]
    public async Task Each_writer_waits_for_its_share_of_the_entries()
    {
        var two = new BatchWindow(writers: 2);
        two.Started(0, 30);
        two.Started(1, 10);
        waiting = 20;
        await two.WaitAsync(() => waiting).WaitAsync(Eventually.DefaultDeadline);
        waiting = 19;
        two.WaitAsync(() => waiting).IsCompleted.ShouldBeFalse();
    }
}
