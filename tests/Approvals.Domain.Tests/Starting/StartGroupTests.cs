using Approvals.Domain.Holds;
using Approvals.Domain.Reporting;
using Approvals.Domain.Starting;

namespace Approvals.Domain.Tests.Starting;

public sealed class StartGroupTests
{
    private static readonly Guid Other = new(7, 0, 0, new byte[8]);
    private static readonly Approval Asked = Given(Requested(Request() with { Concurrency = "production" }), Approved(Ann)).Approval!;
    private static readonly StartGroup Empty = new("production");
    private static readonly GroupStart Older = new(Other, Start.AddMinutes(-1), "other");
    private static readonly GroupStart Newer = Older with { CreatedAt = Start.AddMinutes(1) };
    private static readonly RunInProgress OwnHold = new(Asked.Id, "own", Start, HadResult: false);
    private static readonly RunInProgress EarlierGate = new(Other, "own", Start.AddMinutes(-1), HadResult: false);
    private static readonly ApprovalCommand.Start OwnStart = new(Rita, "own") { ReportsResult = true };

    [Fact]
    public void Only_a_newer_start_of_another_run_supersedes_a_request()
    {
        Empty.SuccessorOf(Asked, "own").ShouldBeNull();
        (Empty with { Newest = Older }).SuccessorOf(Asked, "own").ShouldBeNull();
        (Empty with { Newest = Newer }).SuccessorOf(Asked, "other").ShouldBeNull();
        (Empty with { Newest = Newer }).SuccessorOf(Asked, "own").ShouldBe(Other);
        (Empty with { Newest = Newer with { Run = "own" }, NewestOfOtherRun = Newer }).SuccessorOf(Asked, "own").ShouldBe(Other);
    }

    [Fact]
    public void Start_keeps_the_newest_start_of_another_run()
    {
        var group = After(OwnStart, Empty with { Newest = Older });

        (group.Newest!.Id, group.NewestOfOtherRun).ShouldBe((Asked.Id, Older));
        After(OwnStart, group).NewestOfOtherRun.ShouldBe(Older);
    }

    [Fact]
    public void Start_of_an_older_request_of_the_same_run_is_not_the_newest() =>
        After(OwnStart, Empty with { Newest = Newer with { Run = "own" } }).Newest!.Id.ShouldBe(Other);

    [Fact]
    public void Hold_makes_only_other_runs_wait()
    {
        var group = After(OwnStart, Empty);

        (Empty.IsHeld, group.IsHeld).ShouldBe((false, true));
        group.RunningBeside("own").ShouldBeNull();
        group.RunningBeside("other").ShouldBe(OwnHold);
    }

    [Fact]
    public void Repeated_hold_keeps_its_first_time_and_the_other_holds()
    {
        RunInProgress[] holds = [EarlierGate, OwnHold with { StartedAt = Start.AddSeconds(-1) }];
        After(OwnStart, Empty with { Running = holds }).Running.ShouldBe(holds);
    }

    [Fact]
    public void Result_ends_one_hold_and_a_release_ends_all_holds_of_the_run()
    {
        var group = Empty with { Running = [EarlierGate, OwnHold] };

        After(new ApprovalCommand.ReportResult(Rita, ResultOutcome.Succeeded), group).Running.ShouldBe([EarlierGate]);
        After(new ApprovalCommand.ReleaseRun(Rita, Other, "The runner is gone."), group).Running.ShouldBeEmpty();
    }

    [Fact]
    public void Own_run_is_released_although_its_approval_has_expired()
    {
        var started = (Approval.Decided)Asked with { CollectedBy = "own", Group = Empty with { Running = [EarlierGate, OwnHold] } };
        var expired = started with { Request = started.Request with { ValidForMs = 1 } };
        var release = new ApprovalCommand.ReleaseRun(Rita, Asked.Id, "The runner is gone.");
        var facts = StartFacts.LoadedWith(expired, FreezeSet.None);

        Decider.Decide(Asked.Id, expired, facts, release, Start.AddHours(1)).Group.ShouldNotBeNull().Running.ShouldBeEmpty();
        Decider.Decide(Asked.Id, expired, facts, release with { Running = Other }, Start.AddHours(1))
            .Refusal!.Code.ShouldBe(RefusalCode.Expired);
    }

    private static StartGroup After(ApprovalCommand command, StartGroup group) =>
        Decider.Decide(Asked.Id, Asked, new StartFacts(FreezeSet.None, group, null, null), command, Start).Group.ShouldNotBeNull();
}
