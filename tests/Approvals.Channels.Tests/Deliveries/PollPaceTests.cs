using Approvals.Channels.Deliveries;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Channels.Tests.Deliveries;

public sealed class PollPaceTests
{
    private readonly FakeTimeProvider time = new();

    [Fact]
    public void Idle_node_polls_half_as_often_until_it_has_work_again()
    {
        var usual = TimeSpan.FromMilliseconds(500);
        var pace = new PollPace(usual, time);

        time.Advance(PollPace.IdleAfter / 2);
        pace.Interval.ShouldBe(usual);
        time.Advance(PollPace.IdleAfter / 2);
        pace.Interval.ShouldBe(2 * usual);
        pace.RecordWork();
        pace.Interval.ShouldBe(usual);
    }

    [Fact]
    public void Interval_is_not_doubled_beyond_a_second()
    {
        var usual = TimeSpan.FromMilliseconds(600);
        var pace = new PollPace(usual, time);

        time.Advance(PollPace.IdleAfter);

        pace.Interval.ShouldBe(usual);
    }
}
