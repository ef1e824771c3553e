using Approvals.Cluster.Tests.History;
using static Approvals.Cluster.Tests.Support.RecordedExample;

namespace Approvals.Cluster.Tests.Support;

/// <summary>The steps of an invented run with freezes and start times.</summary>
internal static class RecordedHoldSteps
{
    public static RecordedExample Freezes(this RecordedExample run, string label = "first", string policy = PolicyName) =>
        run.AddOperation(Verb.StartFreeze, Operator, policy, label).WithoutApproval(Verb.StartFreeze);

    public static RecordedExample Lifts(this RecordedExample run, string label = "first") =>
        run.AddOperation(Verb.LiftFreeze, Operator, label).WithoutApproval(Verb.LiftFreeze);

    /// <summary>Gives the last create a start time, or the last freeze an end time.</summary>
    public static RecordedExample HoldsUntil(this RecordedExample run, Verb verb, DateTimeOffset time) =>
        run.With(example => example.Change(verb, operation => operation with { HoldUntil = time }));

    public static RecordedExample Exempts(this RecordedExample run) =>
        run.AddEvent("exempted", Operator, new { by = Operator }).AddOperation(Verb.Exempt, Operator);

    public static RecordedExample Collects(this RecordedExample run) =>
        run.RecordsStart().AddOperation(Verb.Collect, Requester, key: "run");

    public static RecordedExample RecordsStart(this RecordedExample run) => run.AddEvent("started", Requester, new { });

    /// <summary>A successful response to a start, without an event.</summary>
    public static RecordedExample Starts(this RecordedExample run, string key = "run") => run.AddOperation(Verb.Start, Requester, key: key);

    public static RecordedExample IsAllowedToStart(this RecordedExample run) =>
        run.Reads().With(example => example.Change(Verb.Read, read => read with { AllowsStart = true }));

    public static RecordedExample IsRefusedAsFrozen(this RecordedExample run) => run.AddOperation(Verb.Collect, Requester)
        .With(example => example.Change(Verb.Collect, collect => collect with { End = End.Fail, Status = 409, Code = "frozen" }));

    public static RecordedExample BecomesReady(this RecordedExample run)
    {
        run.Tampering.Add(stored => stored with { Deadline = null, Timers = [], OpenInboxRows = 0 });
        return run.Approves(Ann).Approves(Bob).AddEvent("held", null, new { ready = new { grounds = new { cause = "votes" } } });
    }

    public static RecordedExample Released(this RecordedExample run, DateTimeOffset? at = null) => run.Decided("approved", "votes", at: at);

    private static RecordedExample WithoutApproval(this RecordedExample run, Verb verb) =>
        run.With(example => example.Change(verb, operation => operation with { Approval = null, Version = null, Seen = null }));
}
