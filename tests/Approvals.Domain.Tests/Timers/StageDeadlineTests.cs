using Approvals.Domain.Timers;

namespace Approvals.Domain.Tests.Timers;

public sealed class StageDeadlineTests
{
    [Theory]
    [InlineData(null, 60, false)]
    [InlineData(1_800_000L, 85, true)]
    public void Only_a_stage_with_a_timeout_restarts_the_deadline_and_the_reminders(long? timeoutMs, int deadline, bool remindsAgain)
    {
        var request = Request(stages: [StageOf(OneOf(Ann.Self)), StageOf(OneOf(Bob.Self)) with { TimeoutMs = timeoutMs }]);

        var opened = Given(Requested(request with { RemindBeforeMs = [600_000] }), Minutes(55), Approved(Ann)).Open();

        opened.Deadline.ShouldBe(Start.AddMinutes(deadline));
        ApprovalTimers.Upcoming(opened).Any(timer => timer.Kind == TimerKind.Reminder).ShouldBe(remindsAgain);
    }
}
