using Approvals.Application.Starting;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Holds;
using Approvals.Testing;

namespace Approvals.Host.Tests.Freezes;

public sealed class FreezeClockTests
{
    private readonly StoppedTime time = new();

    [Theory]
    [InlineData(1, EffectiveStatus.Approved)]
    [InlineData(3600, EffectiveStatus.Pending)]
    public void Ended_freeze_holds_again_if_the_clock_is_set_back_but_not_if_it_lags(int secondsBehind, EffectiveStatus expected)
    {
        var id = Guid.CreateVersion7();
        var end = new DateTimeOffset(2026, 1, 1, 12, 0, 0, TimeSpan.Zero);
        var pending = Decider.Decide(id, null, Some.Create(Some.Request(min: 1)), end).After;
        var approved = Decider.Decide(id, pending, Some.Approve(Some.Ann), end).After.ShouldBeOfType<Approval.Decided>();
        var approval = approved with { Freezes = new FreezeSet(1, [TestFreezes.Incident() with { Until = end }]) };
        var clock = new DatabaseClock(time);

        clock.Observe(end.AddSeconds(-secondsBehind), time.GetTimestamp());

        var view = new StartCheck(clock, cache: null!).ViewOf(approval);
        view.EffectiveStatus.ShouldBe(expected);
        (view.Hold is null).ShouldBe(expected == EffectiveStatus.Approved);
    }

    private sealed class StoppedTime : TimeProvider
    {
        public override long GetTimestamp() => 0;
    }
}
