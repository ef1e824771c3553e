using Approvals.Client.Contracts;
using static Approvals.Client.Workflows.JobState;
using static Approvals.Client.Workflows.Observation;

namespace Approvals.Client.Workflows;

/// <summary>
/// Decides what each job of a run does next. It is pure: <see cref="WorkflowRun"/> performs the steps. A run begins with the jobs whose
/// success is in the journal as <see cref="Recorded"/>, and all others as <see cref="Due"/>.
/// </summary>
internal static class RunRules
{
    /// <summary>How often one job makes its gates ask again. Short-lived approvals might never be valid together.</summary>
    public const int MaxRenewals = 3;

    private const string Expiration = "the approval has expired";
    private const string MissingHandler = "The approval cannot be checked, because the job's handler did not call ApprovalJobHandler.";

    /// <returns>The moves of the earlier jobs that this job sends back, fails or uses, and then its own.</returns>
    public static Move[] Next(IRunView run, Job job, Observation seen) => (run.StateOf(job.Id), seen) switch
    {
        (_, Threw threw) => [Abort(job, threw.Exception)],

        // A job that has succeeded does not run again. A restored approval is still started before every later job.
        (Recorded recorded, Woken) => [WaitForDependencies(run, job, recorded) ?? Resume(run, job, recorded)],
        (Recorded recorded, HandlerSearched { IsFound: true }) => [Restore(run, job, recorded.Result)],
        (Recorded, HandlerSearched) => [Finish(run, job, JobResult.Failure(MissingHandler))],

        // Every other job runs once its dependencies have succeeded, and their results still count.
        (Due due, Woken) => [WaitForDependencies(run, job, due) ?? Begin(run, job, tested: 0)],
        (Refreshing, Tested { Outdated: { } outdated }) => Repeat(run, job, outdated),
        (Refreshing, Tested) => [Continue(job, new Refreshing(job.Dependencies.Count))],
        (Refreshing refreshing, Woken) => [WaitForDependencies(run, job, refreshing) ?? Begin(run, job, refreshing.Done)],

        // All of its approvals must be valid at the same time. So after any wait or renewal, it looks at all of them again.
        (Waiting waiting, Woken) => [CollectGrants(run, job, waiting.Preparation)],
        (Waiting, WaitFailed failed) => FailGate(run, job, failed.Grant, failed.Failure),
        (Comparing comparing, Compared compared) => [CheckOrStart(run, job, comparing.Preparation with { Grants = compared.Grants })],
        (Checking checking, Answered answered) =>
            HandleLapses(run, job, checking.Preparation, answered, isStart: false) ?? [AfterCheck(run, job, checking.Preparation)],
        (StartingFirst starting, Answered answered) =>
            HandleLapses(run, job, starting.Preparation, answered, isStart: true) ?? [StartAll(job, starting.Preparation)],
        (StartingAll starting, Answered answered) =>
            HandleLapses(run, job, starting.Preparation, answered, isStart: true) ?? UseAndRun(run, job, starting.Preparation),

        (Running, Ran ran) => [Finish(run, job, ran.Result)],
        (Reporting reporting, Woken) => [new(job, reporting.Next, new Step.Stop())],
        var (state, _) => throw new InvalidOperationException($"Job '{job.Id}' cannot observe {seen} in the state {state}."),
    };

    /// <summary>
    /// Whether a command without a recorded end makes its approval <see cref="Difference.Interrupted"/>. A command that failed has an
    /// end, and a handler in code records no start, so both run again under the same approval.
    /// </summary>
    public static bool UsesUpApproval(StartRecord interrupted) => !interrupted.SafeToRepeat;

    /// <summary>
    /// Whether a resumed gate replaces its rejected, cancelled or revoked request. Otherwise it fails again. A request that is still
    /// pending is kept. A timeout is nobody's answer, and a superseded run never asks again, because it would undo the newer run.
    /// </summary>
    /// <param name="isAskedFor">See <see cref="WorkflowOptions.AskAgain"/>.</param>
    public static bool AsksAgainAfter(Approval refused, bool isAskedFor)
    {
        if (refused.SupersededBy is not null || refused.Decision?.SupersededBy is not null)
            return false;
        return isAskedFor || refused is { Status: ApprovalStatus.Rejected, Decision.Cause: DecisionCauses.Timeout };
    }

    /// <summary>What the answer for one approval means for the job.</summary>
    /// <returns>Null if the approval is no obstacle.</returns>
    private static Lapse? Judge(IRunView run, Job job, Answer answer, bool isStart)
    {
        var (grant, refusal) = answer;
        // A check cannot know that the newer request belongs to the same run. The start does.
        if (!isStart && refusal?.SupersededBy is { } newer && run.IsOwn(newer))
            refusal = null;
        var isFrozen = refusal?.ErrorCode == ErrorCodes.Frozen;
        if (grant.Difference is { } difference && (refusal is null || isFrozen))
            return new Lapse.AskAgain(grant, CauseOf(difference), Refusal: null);
        // Asking for the next approval starts nothing, so a freeze does not delay it.
        if (refusal is null || (isFrozen && !isStart && run.IsGate(job)))
            return null;
        if (refusal.Obstacle is { } obstacle)
            return new Lapse.Temporary(grant, obstacle);

        var knownCause = grant.Difference is null ? null : CauseOf(grant.Difference);
        var isFromBeforeResume = run.IsRestored(grant) && !IsUsed(run, grant);
        return refusal.ErrorCode switch
        {
            ErrorCodes.Expired => new Lapse.AskAgain(grant, knownCause ?? Expiration, refusal),
            ErrorCodes.AlreadyCollected => new Lapse.AskAgain(grant, knownCause ?? "another run has used the approval", refusal),
            ErrorCodes.Revoked when run.AsksAgain && isFromBeforeResume => new Lapse.AskAgain(grant, "the approval was revoked", refusal),
            // Any other revocation, an erasure, an unknown refusal, or a newer run, which a new request would undo.
            _ => new Lapse.Final(grant, refusal),
        };
    }

    /// <returns>Null if no approval is an obstacle.</returns>
    private static Move[]? HandleLapses(IRunView run, Job job, Preparation preparation, Answered answered, bool isStart)
    {
        var lapses = answered.Answers.Select(answer => Judge(run, job, answer, isStart)).OfType<Lapse>().ToList();
        if (lapses.Count == 0)
            return null;

        // Jobs may change the files of a used approval. But a change that one approval has found concerns all that cover the job.
        var hasChanged = preparation.Grants.Any(grant => grant.Difference is not null);
        var compared = preparation.Grants.Where(grant => !IsUsed(run, grant) || (hasChanged && run.Covers(grant.Gate, job))).ToList();
        var moves = Resolve(run, job, preparation, lapses);
        return [.. moves[..^1], moves[^1] with { CompareInFull = compared }];
    }

    /// <summary>A final refusal comes first, so that nobody is asked in vain. Asking comes before waiting.</summary>
    private static Move[] Resolve(IRunView run, Job job, Preparation preparation, List<Lapse> lapses)
    {
        if (lapses.OfType<Lapse.Final>().FirstOrDefault() is { } final)
            return FailGate(run, job, final.Grant, final.Failure);

        var renewals = lapses.OfType<Lapse.AskAgain>().ToList();
        if (renewals.Count == 0)
        {
            var first = (Lapse.Temporary)lapses[0];
            return [new(job, new Waiting(preparation), new Step.WaitForServer(first.Grant, first.Obstacle, WatchedBy(run, job)))];
        }

        if (preparation.Renewals == MaxRenewals)
            return FailGate(run, job, renewals[0].Grant, TooManyRenewals(job, renewals[0]));

        // A gate asks only once, however many jobs find the same approval invalid.
        var gates = renewals.Where(lapse => IsCurrent(run, lapse.Grant))
            .Select(lapse => new Move(lapse.Grant.Gate, new Due(), new Step.AskAgain(lapse.Cause)));
        return [.. gates, Continue(job, new Waiting(preparation with { Renewals = preparation.Renewals + 1 }))];
    }

    private static Move[] FailGate(IRunView run, Job job, Grant grant, JobResult failure)
    {
        // A gate fails only once, however many jobs are refused.
        if (!IsCurrent(run, grant))
            return [Skip(job, grant.Gate.Id)];
        return [Finish(run, grant.Gate, failure), Skip(job, grant.Gate.Id, after: grant.Gate.Id)];
    }

    /// <returns>Null if every dependency has a result.</returns>
    private static Move? WaitForDependencies(IRunView run, Job job, JobState state) => WaitFor(run, job, state, job.Dependencies);

    private static Move? WaitFor(IRunView run, Job job, JobState state, IReadOnlyList<string> jobs)
    {
        if (jobs.Select(run.StateOf).OfType<Aborted>().FirstOrDefault() is { } aborted)
            return Abort(job, aborted.Exception);
        var active = jobs.Where(id => run.StateOf(id) is not Ended).ToList();
        return active.Count == 0 ? null : new Move(job, state, new Step.Wait(active));
    }

    private static Move Resume(IRunView run, Job job, Recorded recorded)
    {
        var lacksHandler = run.IsApproval(job, recorded.Result) && !run.HasApprovalHandler(job);
        if (lacksHandler && !run.IsFinished)
            return new Move(job, recorded, new Step.SearchHandler(ResultsOf(run, job.Dependencies)));
        return Restore(run, job, recorded.Result);
    }

    private static Move Restore(IRunView run, Job job, JobResult result) =>
        Report(job, StateAfterSuccess(run, job, result), JobStage.Restored);

    /// <param name="tested">How many dependencies need no test.</param>
    private static Move Begin(IRunView run, Job job, int tested)
    {
        if (FirstUnsuccessful(run, job.Dependencies) is { } failed)
            return Skip(job, failed);
        var results = ResultsOf(run, job.Dependencies);
        var untested = job.Dependencies.Distinct(StringComparer.Ordinal).Skip(tested)
            .Where(id => run.StateOf(id) is Succeeded)
            .Select(id => new Step.Success(run.JobOf(id), run.RoundOf(id), results[id]))
            .ToList();
        if (untested.Count > 0)
            return new Move(job, new Refreshing(tested), new Step.Test(untested));
        return CollectGrants(run, job, new Preparation(results));
    }

    /// <summary>A dependency runs again only once, however many jobs find the same result outdated.</summary>
    private static Move[] Repeat(IRunView run, Job job, Step.Success outdated)
    {
        var done = job.Dependencies.Distinct(StringComparer.Ordinal).TakeWhile(id => id != outdated.Job.Id).Count() + 1;
        var own = Continue(job, new Refreshing(done));
        return run.RoundOf(outdated.Job.Id) == outdated.Round ? [Continue(outdated.Job, new Due()), own] : [own];
    }

    /// <summary>Waits for the newest result of each gate, and only then compares the files.</summary>
    private static Move CollectGrants(IRunView run, Job job, Preparation preparation)
    {
        var grants = new List<Grant>();
        foreach (var gate in run.GatesOf(job))
        {
            switch (run.StateOf(gate.Id))
            {
                case not Ended:
                    return new Move(job, new Waiting(preparation), new Step.WaitForGate(gate, WatchedBy(run, job)));
                case Aborted aborted:
                    return Abort(job, aborted.Exception);
                case Unsuccessful:
                    return Skip(job, gate.Id);
                case Approved approved:
                    List<string> sources = [.. ContextReferences.SourcesOf(gate)];
                    if (WaitFor(run, job, new Waiting(preparation), sources) is { } waiting)
                        return waiting;
                    if (FirstUnsuccessful(run, sources) is { } failed)
                        return Skip(job, failed);
                    grants.Add(new Grant(gate, run.RoundOf(gate.Id), approved, ResultsOf(run, sources)));
                    break;
            }
        }

        if (grants.Count == 0)
            return Run(job, preparation with { Grants = [] });
        var dependencies = WithResultsOf(grants, preparation.Dependencies);
        return new Move(job, new Comparing(preparation with { Dependencies = dependencies }), new Step.Compare(grants));
    }

    /// <summary>
    /// A check comes first, so that no approval is used up for a job that has changed, or that another approval stops. A gate only checks
    /// the approvals before it.
    /// </summary>
    private static Move CheckOrStart(IRunView run, Job job, Preparation preparation)
    {
        var isOneUnchanged = preparation.Grants is [{ Difference: null }];
        if (isOneUnchanged && !run.IsGate(job))
            return StartAll(job, preparation);
        return new Move(job, new Checking(preparation), new Step.Check(preparation.Grants));
    }

    private static Move AfterCheck(IRunView run, Job job, Preparation preparation)
    {
        if (run.IsGate(job))
            return Run(job, preparation);
        // Of two runs that share their approvals, the run that takes the first takes them all.
        var unused = preparation.Grants.Where(grant => !IsUsed(run, grant)).ToList();
        if (unused.Count > 1)
            return new Move(job, new StartingFirst(preparation), new Step.Start([unused[0]]));
        return StartAll(job, preparation);
    }

    private static Move StartAll(Job job, Preparation preparation) =>
        new(job, new StartingAll(preparation), new Step.Start(preparation.Grants));

    private static Move[] UseAndRun(IRunView run, Job job, Preparation preparation)
    {
        var gates = preparation.Grants.Where(grant => IsCurrent(run, grant) && !IsUsed(run, grant))
            .Select(grant => new Move(grant.Gate, grant.State with { IsUsed = true }, new Step.Stop()));
        return [.. gates, Run(job, preparation)];
    }

    private static Move Run(Job job, Preparation preparation) => new(job, new Running(), new Step.Run(preparation));

    private static Move Continue(Job job, JobState state) => new(job, state, new Step.Wait([]));

    private static Move Finish(IRunView run, Job job, JobResult result) => result.Status switch
    {
        JobStatus.Succeeded => Report(job, StateAfterSuccess(run, job, result), JobStage.Succeeded),
        JobStatus.Skipped => Report(job, new Unsuccessful(result), JobStage.Skipped),
        _ => Report(job, new Unsuccessful(result), JobStage.Failed),
    };

    private static Move Skip(Job job, string failed, params string[] after) =>
        Report(job, new Unsuccessful(new JobResult(JobStatus.Skipped, $"'{failed}' did not succeed.")), JobStage.Skipped, after);

    private static Move Report(Job job, Finished next, JobStage stage, params string[] after) =>
        new(job, new Reporting(next), new Step.Report(stage, next.Result, after));

    private static Move Abort(Job job, Exception exception) => new(job, new Aborted(exception), new Step.Stop());

    private static Finished StateAfterSuccess(IRunView run, Job job, JobResult result) =>
        run.IsApproval(job, result) ? new Approved(result) : new Succeeded(result);

    private static bool IsCurrent(IRunView run, Grant grant) => run.RoundOf(grant.Gate.Id) == grant.Round;

    private static bool IsUsed(IRunView run, Grant grant) =>
        IsCurrent(run, grant) ? run.StateOf(grant.Gate.Id) is Approved { IsUsed: true } : grant.State.IsUsed;

    private static List<Step.Success> WatchedBy(IRunView run, Job job) =>
    [
        .. from gate in run.GatesOf(job)
           let approved = run.StateOf(gate.Id) as Approved
           where approved is not null
           select new Step.Success(gate, run.RoundOf(gate.Id), approved.Result),
    ];

    private static string? FirstUnsuccessful(IRunView run, IEnumerable<string> jobs) =>
        jobs.FirstOrDefault(id => run.StateOf(id) is Unsuccessful);

    private static Dictionary<string, JobResult> ResultsOf(IRunView run, IEnumerable<string> jobs) =>
        jobs.Distinct(StringComparer.Ordinal).ToDictionary(id => id, id => ((Finished)run.StateOf(id)).Result, StringComparer.Ordinal);

    /// <summary>A handler gets the renewed approvals, and the outputs that were compared with them.</summary>
    private static Dictionary<string, JobResult> WithResultsOf(List<Grant> grants, IReadOnlyDictionary<string, JobResult> dependencies)
    {
        var results = new Dictionary<string, JobResult>(dependencies, StringComparer.Ordinal);
        var newer = grants.SelectMany(grant => grant.Sources.Prepend(KeyValuePair.Create(grant.Gate.Id, grant.State.Result)));
        foreach (var (id, result) in newer.Where(one => dependencies.ContainsKey(one.Key)))
            results[id] = result;
        return results;
    }

    private static string CauseOf(Difference difference) => difference switch
    {
        Difference.OtherOutput => "the approval is for an earlier output",
        Difference.Interrupted interrupted => $"job '{interrupted.Job}' was interrupted under this approval",
        _ => "the approval is for other commands or files",
    };

    /// <summary>Unless another run has used the approval, the CLI exits as it does for an expiry.</summary>
    private static JobResult TooManyRenewals(Job job, Lapse.AskAgain lapse)
    {
        var failure = lapse.Refusal ?? JobResult.Failure("An approved output or command has changed.");
        var code = failure.ErrorCode == ErrorCodes.AlreadyCollected ? ErrorCodes.AlreadyCollected : ErrorCodes.Expired;
        var advice = lapse.Cause == Expiration ? " Increase validForMs." : "";
        var reason = $"{failure.Reason} The approvals for '{job.Id}' were requested again {MaxRenewals} times, "
            + $"but were never all valid at the same time.{advice}";
        return failure with { Reason = reason, ErrorCode = code };
    }

    private abstract record Lapse
    {
        /// <summary>The gate fails, and the jobs after it are skipped.</summary>
        public sealed record Final(Grant Grant, JobResult Failure) : Lapse;

        /// <summary>The job waits under the same approval.</summary>
        public sealed record Temporary(Grant Grant, ApprovalsException Obstacle) : Lapse;

        /// <param name="Refusal">Null if the approval is valid, but for something else.</param>
        public sealed record AskAgain(Grant Grant, string Cause, JobResult? Refusal) : Lapse;
    }
}
