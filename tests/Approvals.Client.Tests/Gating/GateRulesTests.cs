using System.Net;
using Approvals.Client.Contracts;
using Approvals.Client.Gating;
using static Approvals.Client.Gating.GateObservation;

namespace Approvals.Client.Tests.Gating;

/// <summary>Plays the pure function with random options against a server that gives any answer, and loses responses.</summary>
public sealed class GateRulesTests
{
    private const int Seeds = 50_000;

    private static readonly Guid Parent = Guid.Parse("0199aaaa-0000-7000-8000-00000000000a");

    [Fact]
    public void Every_action_has_its_own_start_and_a_result()
    {
        var steps = new HashSet<GateStep>();
        var endings = new HashSet<GateEnding>();
        for (var seed = 0; seed < Seeds; seed++)
        {
            var run = new Run(seed);
            var end = run.Play();
            run.Verify(end);
            steps.UnionWith(run.History.Select(entry => entry.State.Step));
            endings.Add(end.Ending!.Value);
        }

        steps.ShouldBe(Enum.GetValues<GateStep>().Except([GateStep.End]), ignoreOrder: true);
        endings.ShouldBe(Enum.GetValues<GateEnding>(), ignoreOrder: true);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Gate_stops_instead_of_waiting_for_an_action_of_its_parent_process(bool isPending)
    {
        var options = new GateOptions { ParentRuns = [Parent] };
        var request = Request(Guid.NewGuid(), isPending ? ApprovalStatus.Pending : ApprovalStatus.Approved) with { Running = Parent };

        var next = GateRules.Next(options, new GateState { Step = GateStep.Introduce, Request = request }, new Done());

        next.Step.ShouldBe(isPending ? GateStep.Withdraw : GateStep.End);
        next.Failure.ShouldBeOfType<ApprovalsException>().Code.ShouldBe(ErrorCodes.WaitsForParent);
    }

    private static Approval Request(Guid id, ApprovalStatus status) =>
        new() { Id = id, Version = 1, Revision = 1, Status = status, Title = "Deploy", Requester = "service:ci" };

    private sealed class Run(int seed)
    {
        private const int LongestHistory = 2000;

        private static readonly (string Code, int Status)[] Refusals =
        [
            (ErrorCodes.Frozen, 408), (ErrorCodes.InProgress, 408), (ErrorCodes.NotDecided, 408), (ErrorCodes.RateLimited, 429),
            (ErrorCodes.Expired, 410), (ErrorCodes.Revoked, 410), (ErrorCodes.Superseded, 409), (ErrorCodes.Forbidden, 403),
            (ErrorCodes.AlreadyCollected, 409),
        ];

        private readonly Random random = new(seed);

        /// <summary>The requests whose start the server has recorded for this run, whether or not the response arrived.</summary>
        private readonly HashSet<Guid> started = [];

        private bool isCancelled;
        private bool isOutOfTime;

        public List<(GateState State, GateObservation Seen)> History { get; } = [];

        private GateOptions Options => field ??= CreateOptions();

        public GateState Play()
        {
            var state = new GateState { Id = Chance(10) ? Guid.NewGuid() : null };
            while (state.Step != GateStep.End)
            {
                History.Count.ShouldBeLessThan(LongestHistory, $"Seed {seed} does not end.");
                isCancelled |= Chance(3);
                isOutOfTime |= Chance(3);
                var seen = Perform(state) with { IsCancelled = isCancelled, IsOutOfTime = isOutOfTime };
                History.Add((state, seen));
                state = GateRules.Next(Options, state, seen);
            }

            return state;
        }

        public void Verify(GateState end)
        {
            var steps = History.ConvertAll(entry => entry.State.Step);
            var act = steps.IndexOf(GateStep.Act);
            Check(steps.Count(step => step == GateStep.Act) <= 1, "One start has at most one action.");
            Check(steps.Count(step => step == GateStep.Report) <= 1, "A gate reports once.");
            Check(end.Ending != GateEnding.Passed || (act >= 0) == Options.Acts, "A gate that passes runs its action.");
            if (act >= 0 || end.Ending == GateEnding.Passed)
                VerifyLeadUp(History[(act >= 0 ? act - 3 : History.Count - 3)..].GetRange(0, 3));
            if (act >= 0)
                Check(steps[(act + 1)..] is [GateStep.Report] && end.Result == ((Ran)History[act].Seen).Result, "An action has a result.");

            var report = History.Find(entry => entry.State.Step == GateStep.Report).State;
            var owesResult = Options is { PromisesResult: true, IsRunResumable: false } && end.Ending != GateEnding.Passed;
            Check(!owesResult || started.All(id => report?.Id == id), "A recorded start that is not used has a result.");
            Check(report is null || act >= 0 || report.Result!.Outcome == ResultOutcome.Failed, "An unused start has failed.");
            Check(report?.Start != StartProgress.Certain || started.Contains(report.Id!.Value), "Only a real start is certain.");
            var withdrawal = History.Find(entry => entry.State.Step == GateStep.Withdraw).State;
            Check(withdrawal is null || withdrawal.Request!.Status == ApprovalStatus.Pending, "Only a pending request is withdrawn.");
        }

        /// <summary>The action follows its verification and a successful start directly, without a wait or a cancellation.</summary>
        private void VerifyLeadUp(List<(GateState State, GateObservation Seen)> last)
        {
            var isDirect = last is
            [
                ({ Step: GateStep.Verify }, Done), ({ Step: GateStep.Start }, Got),
                ({ Step: GateStep.Prepare }, Done { IsCancelled: false }),
            ];
            Check(isDirect, "No action runs without a successful start.");
        }

        private void Check(bool holds, string rule)
        {
            if (!holds)
                Assert.Fail($"{rule} Seed {seed}: {string.Join(", ", History.Select(entry => (entry.State.Step, entry.Seen)))}");
        }

        private bool Chance(int percent) => random.Next(100) < percent;

        private GateOptions CreateOptions()
        {
            var acts = Chance(60);
            var collects = Chance(50);
            return new GateOptions
            {
                Use = acts ? ApprovalUse.Claim : random.GetItems(Enum.GetValues<ApprovalUse>(), 1)[0],
                Acts = acts,
                PromisesResult = acts || Chance(30),
                IsRunResumable = !acts && Chance(30),
                AsksThroughOutages = Chance(50),
                AsksAgainAfterWithdrawal = Chance(50),
                AsksAgainAfterUse = Chance(50),
                AsksAgainAfterExpiry = Chance(50),
                MaxRenewals = Chance(50) ? 1 : int.MaxValue,
                CollectsRefusal = _ => collects,
                WithdrawsOnCancellation = Chance(50),
                WithdrawsAtLimit = Chance(50),
                WithdrawsOnFailure = Chance(50),
                ParentRuns = Chance(20) ? [Parent] : [],
            };
        }

        private GateObservation Perform(GateState state) => state.Step switch
        {
            GateStep.Begin => new Done(),
            GateStep.Act => new Ran(new ResultReport(Chance(50) ? ResultOutcome.Succeeded : ResultOutcome.Failed)),
            GateStep.Start => Start(state.Id!.Value),
            _ when Chance(10) => new Threw(AnyFailure()),
            GateStep.Ask => AnyState(Guid.NewGuid()),
            GateStep.AwaitDecision or GateStep.Withdraw => AnyState(state.Id!.Value),
            _ => new Done(),
        };

        private GateObservation Start(Guid id)
        {
            if (Chance(35))
            {
                var failure = AnyFailure();
                // The server never says that another run has an approval that this run has started.
                var isImpossible = started.Contains(id) && failure is ApprovalsException { Code: ErrorCodes.AlreadyCollected };
                return new Threw(isImpossible ? Outage() : failure);
            }

            started.Add(id);
            if (Chance(30))
                return new Threw(isCancelled ? new OperationCanceledException() : Outage());
            return new Got(Request(id, ApprovalStatus.Approved));
        }

        private Got AnyState(Guid id)
        {
            ApprovalStatus[] statuses = [.. Enum.GetValues<ApprovalStatus>(), ApprovalStatus.Pending, ApprovalStatus.Approved];
            var request = Request(id, random.GetItems(statuses, 1)[0]) with { Running = Chance(10) ? Parent : null };
            if (request.Status == ApprovalStatus.Approved && Chance(20))
                request = request with { EffectiveStatus = EffectiveStatus.Pending };
            if (request.Status == ApprovalStatus.Cancelled && Chance(50))
                request = request with { Decision = Withdrawal };
            return new Got(request, IsStale: request.Status != ApprovalStatus.Pending && Chance(10));
        }

        private static Decision Withdrawal =>
            new(ApprovalStatus.Cancelled, "cancel", [], null, null, DateTimeOffset.UnixEpoch) { ReasonCode = ReasonCodes.Withdrawn };

        private Exception AnyFailure()
        {
            if (Chance(10))
                return new IOException("A file cannot be read.");
            if (Chance(20))
                return Outage();
            var (code, status) = random.GetItems(Refusals, 1)[0];
            var running = code == ErrorCodes.InProgress ? Parent : (Guid?)null;
            var problem = new Problem(null, null, status, "No.", code, null, null, null) { Running = running };
            return new ApprovalsException("No.", (HttpStatusCode)status, problem, null);
        }

        private static ApprovalsException Outage() => new("No response.", null, null, null);
    }
}
