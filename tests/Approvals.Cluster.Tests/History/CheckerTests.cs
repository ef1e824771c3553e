using System.Text.Json.Nodes;
using Approvals.Cluster.Tests.History.Checks;
using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.History;

/// <summary>Tests the checker itself. It must find every planted fault, because otherwise a run without breaches proves nothing.</summary>
public sealed class CheckerTests
{
    private static readonly Dictionary<string, (Func<RecordedExample> Create, string Found)> FaultyHistories = new(StringComparer.Ordinal)
    {
        ["an acknowledged create is lost"] = (() => Approved().With(scenario => scenario.Tampering.Add(stored => stored with { Id = Guid.Empty })), "there is no such approval"),
        ["an acknowledged vote is not in the journal"] = (() => Asked().AddOperation(Verb.Approve, RecordedExample.Ann), "the vote is not"),
        ["a vote is acknowledged that had been taken back before"] = (() => Asked().Approves(RecordedExample.Ann).Retracts(RecordedExample.Ann).AddOperation(Verb.Approve, RecordedExample.Ann), "the vote is not"),
        ["an acknowledged vote is not in the state"] =
            (() => Asked().Approves(RecordedExample.Ann).With(scenario => scenario.Tampering.Add(stored => stored with { State = stored.State.Replace(RecordedExample.Ann, RecordedExample.Bob, StringComparison.Ordinal) })),
                "the votes of the state"),
        ["an acknowledged vote is not in the table of votes"] =
            (() => Asked().Approves(RecordedExample.Ann).With(scenario => scenario.Tampering.Add(stored => stored with { Votes = [] })), "the table of votes"),
        ["an acknowledged comment is lost"] = (() => Asked().AddOperation(Verb.Comment, RecordedExample.Ann, "when?"), "the comment is not"),
        ["an acknowledged cancellation is lost"] = (() => Asked().AddOperation(Verb.Cancel, RecordedExample.Requester), "it is pending"),
        ["an acknowledged retraction is lost"] = (() => Asked().Approves(RecordedExample.Ann).AddOperation(Verb.Retract, RecordedExample.Ann), "the vote still stands"),
        ["an acknowledged delegation is lost"] = (() => Asked().AddOperation(Verb.Delegate, RecordedExample.Ann, RecordedExample.Bob), "the delegation is not"),
        ["an acknowledged override is lost"] = (() => Asked().AddOperation(Verb.Override, RecordedExample.Operator, "approved"), "it is pending"),
        ["it is decided twice"] = (() => Approved().Decided("approved", "votes"), "decided 2 times"),
        ["a vote is counted after the decision"] = (() => Approved().Votes(RecordedExample.Cleo, "approve").AddOperation(Verb.Approve, RecordedExample.Cleo), "after the decision"),
        ["it is approved with one vote of two"] = (() => Asked().Approves(RecordedExample.Ann).Decided("approved", "votes"), "the votes do not say so"),
        ["it is approved although it was rejected"] = (() => Asked().Rejects(RecordedExample.Ann).Decided("approved", "votes"), "calls for 'decided rejected votes'"),
        ["the decision that two votes call for never comes"] = (() => Asked().Approves(RecordedExample.Ann).Approves(RecordedExample.Bob), "nothing followed"),
        ["somebody votes who has no voting right"] = (() => Asked().Approves("user:mallory"), "without a voting right"),
        ["somebody votes who has delegated the vote"] = (() => Asked().Delegates(RecordedExample.Ann, RecordedExample.Cleo).Approves(RecordedExample.Ann), "without a voting right"),
        ["somebody votes twice"] = (() => Asked().Approves(RecordedExample.Ann).Approves(RecordedExample.Ann), "a second time"),
        ["the requester approves"] = (() => Asked().Delegates(RecordedExample.Ann, RecordedExample.Requester).Approves(RecordedExample.Requester), "the own request"),
        ["a vote that nobody cast"] = (() => Asked().Votes(RecordedExample.Ann, "approve"), "never asked for the vote-cast"),
        ["a cancellation that nobody asked for"] = (() => Asked().Decided("cancelled", "cancel", RecordedExample.Requester), "nobody cancelled"),
        ["an override that nobody asked for"] = (() => Asked().Decided("approved", "override", RecordedExample.Operator), "nobody overrode"),
        ["an approval that nobody asked for"] = (() => Asked().With(scenario => scenario.Operations.Clear()), "nobody asked for"),
        ["a comment twice for one request"] = (() => Asked().Comments(RecordedExample.Ann, "when?").AddEvent("commented", RecordedExample.Ann, new { by = RecordedExample.Ann, text = "when?" }), "asked for 1 times"),
        ["a comment twice for one key"] =
            (() => Asked().Comments(RecordedExample.Ann, "when?", "key-2").Comments(RecordedExample.Ann, "when?", "key-2"), "asked for 1 times"),
        ["a timeout fires early"] = (() => Asked().Decided("rejected", "timeout", at: RecordedExample.Start.AddSeconds(60)), "early"),
        ["a client sees a timeout before it is due"] =
            (() => TimedOut().Reads().With(scenario => scenario.Change(Verb.Read, read => read with { Completed = read.Completed - 60_000_000, Invoked = read.Invoked - 60_000_000 })),
                "before the deadline"),
        ["a timeout fires late"] = (() => Asked().Decided("rejected", "timeout", at: RecordedExample.Start.AddMinutes(3)), "late"),
        ["a timeout fires two seconds late although nothing was broken"] =
            (() => Asked().With(scenario => scenario.SettledPeriods.Add(new SettledPeriod(Micro(60), Micro(150), IsMoving: false))).Decided("rejected", "timeout", at: RecordedExample.Start.AddSeconds(123)), "2.0 s late"),
        ["a timeout fires four seconds late although its shard only moved"] =
            (() => Asked().With(scenario => scenario.SettledPeriods.Add(new SettledPeriod(Micro(60), Micro(150), IsMoving: true))).Decided("rejected", "timeout", at: RecordedExample.Start.AddSeconds(125)), "4.0 s late"),
        ["silence approves although only one approver is left"] = (
            () => Veto().Delegates(RecordedExample.Ann, RecordedExample.Cleo).Delegates(RecordedExample.Bob, RecordedExample.Cleo)
                .Decided("approved", "timeout", at: RecordedExample.Start.AddSeconds(121)),
            "a timeout was to make it rejected"),
        ["silence rejects although nothing was disturbed"] =
            (() => Veto().Decided("rejected", "timeout", at: RecordedExample.Start.AddSeconds(121)), "a timeout was to make it approved"),
        ["silence skips a stage"] = (
            () => Veto(hasSecondStage: true).Decided("approved", "timeout", at: RecordedExample.Start.AddSeconds(121)),
            "a timeout was to make it open the next stage"),
        ["a timeout blames an outage that ended before the final period"] = (
            () => BlamesAnOutage().With(scenario => scenario.Faults.Add(new Fault("database down", Micro(1), Micro(2), Halts: true))),
            "there was no fault"),
        ["a timeout blames an outage that did not occur"] = (BlamesAnOutage, "there was no fault"),
        ["a decided state has no decision"] = (() => WithoutDecision(Approved()), "the state says"),
        ["a timeout never fires"] = (() => Asked(), "still pending"),
        ["a timeout takes the other action"] = (() => Asked().Decided("approved", "timeout", at: RecordedExample.Start.AddSeconds(121)), "a timeout was to make it rejected"),
        ["a vote is taken after the deadline"] =
            (() => Asked().AddEvent("vote-cast", RecordedExample.Ann, new { by = RecordedExample.Ann, verdict = "approve", stage = 0 }, RecordedExample.Start.AddMinutes(3)).AddOperation(Verb.Approve, RecordedExample.Ann), "after the deadline"),
        ["a later read is older"] = (() => Approved().Reads().Reads().With(scenario => scenario.Change(Verb.Read, read => read with { Version = 2, Seen = "pending" })), "was shown version 2 after 4"),
        ["a read after an acknowledgement does not see it"] =
            (() => Asked().Approves(RecordedExample.Ann).Reads().With(scenario => scenario.Change(Verb.Read, read => read with { Version = 1 })), "was shown version 1 after 2"),
        ["a read shows a version that never was"] = (() => Approved().Reads().With(scenario => scenario.Change(Verb.Read, read => read with { Version = 9 })), "was shown version 9"),
        ["a read shows a status that was not"] = (() => Asked().Reads().With(scenario => scenario.Change(Verb.Read, read => read with { Seen = "approved" })), "was shown approved at version 1"),
        ["a list shows what is decided as pending"] =
            (() => Approved().Reads().AddOperation(Verb.List, RecordedExample.Bob).With(scenario => scenario.Change(Verb.List, list => list with { Approval = null, Version = null, Seen = null, Listed = [scenario.Id] })),
                "as pending after its decision"),
        ["a waiter is told another outcome"] = (() => Approved().Polls().With(scenario => scenario.Change(Verb.Await, told => told with { Seen = "rejected" })), "was told rejected"),
        ["a waiter is never told"] = (() => Approved().Polls().With(scenario => scenario.Change(Verb.Await, told => told with { End = End.Unknown, Version = null, Seen = null })), "never told"),
        ["one key is answered with two approvals"] =
            (() => Approved().AddOperation(Verb.Create, RecordedExample.Requester, "deploy", "key-1").With(scenario => scenario.Change(Verb.Create, create => create with { Approval = Guid.Empty })),
                "one key was answered with 2 approvals"),
        ["one key makes two approvals"] =
            (() => Approved().With(scenario => scenario.Copies.Add(stored => stored with { Id = Guid.Parse("0199a0b0-0000-7000-8000-000000000002") })), "one key made 2 approvals"),
        ["a journal row is changed"] =
            (() => Approved().With(scenario => scenario.Tampering.Add(stored => stored with { Journal = [.. stored.Journal.Select(row => row.Version == 2 ? row with { Payload = row.Payload.Replace("approve", "reject", StringComparison.Ordinal) } : row)] })),
                "is not the one that was hashed"),
        ["a journal row is gone"] =
            (() => Approved().With(scenario => scenario.Tampering.Add(stored => stored with { Journal = [.. stored.Journal.Where(row => row.Version != 3)] })), "lacks version 3"),
        ["the end of the journal is cut off"] =
            (() => Asked().Comments(RecordedExample.Ann, "when?").With(scenario => scenario.Tampering.Add(stored => stored with { Journal = [.. stored.Journal.SkipLast(1)] })), "the journal ends at"),
        ["the hashes do not follow"] =
            (() => Approved().With(scenario => scenario.Tampering.Add(stored => stored with { Journal = [.. stored.Journal.Select(row => row with { Hash = row.PrevHash })] })), "does not follow"),
        ["a decided approval still has a wake-up"] = (() => Approved().With(scenario => scenario.Tampering.Add(stored => stored with { Timers = [scenario.Deadline] })), "still 1 wake-ups"),
        ["a deadline has no wake-up"] = (() => Asked().With(scenario => scenario.Tampering.Add(stored => stored with { Timers = [] })), "without a wake-up"),
        ["a refusal that was never true"] =
            (() => Asked().AddOperation(Verb.Approve, RecordedExample.Ann).With(scenario => scenario.Change(Verb.Approve, vote => vote with { End = End.Fail, Code = "already-decided", Status = 409 })), "which was never so"),
        ["an approval that exists is not found"] =
            (() => Asked().AddOperation(Verb.Read, RecordedExample.Ann).With(scenario => scenario.Change(Verb.Read, read => read with { End = End.Fail, Code = "not-found", Status = 404, Version = null })), "which was never so"),
        ["an error of the service"] =
            (() => Asked().AddOperation(Verb.Approve, RecordedExample.Ann).With(scenario => scenario.Change(Verb.Approve, vote => vote with { End = End.Fail, Code = "internal-error", Status = 500, Version = null })), "refused with 500"),
    };

    private static readonly Dictionary<string, Func<RecordedExample>> ValidHistories = new(StringComparer.Ordinal)
    {
        ["approved by two"] = () => Approved().Reads().Polls(),
        ["rejected by one"] = () => Asked().Rejects(RecordedExample.Ann).Decided("rejected", "votes").Polls(),
        ["unreachable is no question where a group may vote"] =
            () => new RecordedExample { MinRejections = 2 }.Created().Rejects(RecordedExample.Ann).Rejects(RecordedExample.Bob).Decided("rejected", "votes"),
        ["a member of the group votes"] = () => Asked().Approves(RecordedExample.Cleo).Approves(RecordedExample.Ann).Decided("approved", "votes"),
        ["a delegated vote is used"] = () => Asked().Delegates(RecordedExample.Ann, "user:dora").Approves("user:dora").Approves(RecordedExample.Bob).Decided("approved", "votes"),
        ["a delegation cannot be revoked once the delegate of the delegate has voted"] =
            () => Asked().Delegates(RecordedExample.Ann, "user:dora").Delegates("user:dora", "user:eve").Approves("user:eve")
                .AddOperation(Verb.RevokeDelegation, RecordedExample.Ann)
                .With(scenario => scenario.Change(
                    Verb.RevokeDelegation,
                    revoke => revoke with { End = End.Fail, Code = "already-voted", Status = 409, Version = null, Seen = null }))
                .Decided("cancelled", "cancel", RecordedExample.Requester).AddOperation(Verb.Cancel, RecordedExample.Requester),
        ["taken back before the vote was answered"] =
            () => Asked().Approves(RecordedExample.Ann).Retracts(RecordedExample.Ann).With(scenario => scenario.Change(Verb.Approve, vote => vote with { Completed = scenario.Last(Verb.Retract).Completed, Version = 3 }))
                .Decided("cancelled", "cancel", RecordedExample.Requester).AddOperation(Verb.Cancel, RecordedExample.Requester),
        ["taken back and cast again"] = () => Asked().Approves(RecordedExample.Ann).Retracts(RecordedExample.Ann).Approves(RecordedExample.Ann).Approves(RecordedExample.Bob).Decided("approved", "votes"),
        ["timed out"] = () => TimedOut().Polls(),
        ["timed out two seconds late because something was broken right then"] =
            () => Asked().With(scenario => scenario.SettledPeriods.Add(new SettledPeriod(Micro(60), Micro(120), IsMoving: false))).Decided("rejected", "timeout", at: RecordedExample.Start.AddSeconds(123)),
        ["timed out two seconds late because its shard moved"] =
            () => Asked().With(scenario => scenario.SettledPeriods.Add(new SettledPeriod(Micro(60), Micro(150), IsMoving: true))).Decided("rejected", "timeout", at: RecordedExample.Start.AddSeconds(123)),
        ["timed out late while the database was down"] =
            () => Asked().With(scenario => scenario.Faults.Add(new Fault("database down", Micro(60), Micro(150), Halts: true))).Decided("rejected", "timeout", at: RecordedExample.Start.AddSeconds(170)),
        ["a pending state omits the decision"] = () => WithoutDecision(Asked()).With(scenario => scenario.ReadAt = RecordedExample.Start),
        ["silence approves"] = () => Veto().Decided("approved", "timeout", at: RecordedExample.Start.AddSeconds(121)),
        ["a timeout blames an outage in its last minute"] =
            () => BlamesAnOutage().With(scenario => scenario.Faults.Add(new Fault("database down", Micro(70), Micro(80), Halts: true))),
        ["cancelled"] = () => Asked().Decided("cancelled", "cancel", RecordedExample.Requester).AddOperation(Verb.Cancel, RecordedExample.Requester),
        ["overridden"] = () => Asked().Decided("approved", "override", RecordedExample.Operator).AddOperation(Verb.Override, RecordedExample.Operator, "approved"),
        ["a vote without an answer that had its effect"] = () => Asked().Votes(RecordedExample.Ann, "approve").AddOperation(Verb.Approve, RecordedExample.Ann, end: End.Unknown).Approves(RecordedExample.Bob).Decided("approved", "votes"),
        ["a vote without an answer that had none"] =
            () => Approved().AddOperation(Verb.Approve, RecordedExample.Cleo, end: End.Unknown).With(scenario => scenario.Change(Verb.Approve, vote => vote with { Completed = null, Version = null, Seen = null })),
        ["two reads at once may see either"] =
            () => Approved().Reads().Reads().With(scenario => scenario.Change(Verb.Read, read => read with { Invoked = scenario.Operations[1].Invoked, Version = 2, Seen = "pending" })),
        ["a comment sent twice without a key"] = () => Asked().Comments(RecordedExample.Ann, "when?").Comments(RecordedExample.Ann, "when?").Decided("cancelled", "cancel", RecordedExample.Requester).AddOperation(Verb.Cancel, RecordedExample.Requester),
    };

    public static TheoryData<string> FaultyHistoryNames => [.. FaultyHistories.Keys];

    public static TheoryData<string> ValidHistoryNames => [.. ValidHistories.Keys];

    [Theory]
    [MemberData(nameof(FaultyHistoryNames))]
    public void Checker_finds_each_planted_fault(string name) =>
        FaultyHistories[name].Create().Check().ShouldContain(breach => breach.Contains(FaultyHistories[name].Found, StringComparison.Ordinal), name);

    [Theory]
    [MemberData(nameof(ValidHistoryNames))]
    public void Checker_accepts_each_valid_history(string validHistory) => ValidHistories[validHistory]().Check().ShouldBeEmpty();

    [Fact]
    public void Longest_write_gap_excludes_the_time_of_a_database_fault()
    {
        Operation At(int number, int second) => new() { Number = number, Verb = Verb.Approve, Person = RecordedExample.Ann, Invoked = Micro(second) - 1, Completed = Micro(second), End = End.Ok };
        var history = new RecordedHistory([At(1, 0), At(2, 40), At(3, 60), At(4, 61)], [], [new Fault("database down", Micro(10), Micro(20), Halts: true)], []);
        // The gap from 0 s to 40 s counts only from 0 to 10 and from 35 to 40, because the fault lasts from 10 to 20 and the service has 15 s to
        // recover.
        WriteGap.LongestOf(history with { Operations = [.. history.Operations.Take(2)] }, DeadlineBounds.Promised).Length.ShouldBe(TimeSpan.FromSeconds(15));
        WriteGap.LongestOf(history, DeadlineBounds.Promised).ShouldBe(new WriteGap(Micro(40), TimeSpan.FromSeconds(20)));
    }

    private static RecordedExample Asked() => new RecordedExample().Created();

    private static RecordedExample Approved() => Asked().Approves(RecordedExample.Ann).Approves(RecordedExample.Bob).Decided("approved", "votes");

    private static RecordedExample Veto(bool hasSecondStage = false) =>
        new RecordedExample { TimeoutAction = "approve", HasSecondStage = hasSecondStage }.Created();

    private static RecordedExample TimedOut() => Asked().Decided("rejected", "timeout", at: RecordedExample.Start.AddSeconds(122));

    private static RecordedExample WithoutDecision(RecordedExample example) => example.With(scenario => scenario.Tampering.Add(stored =>
    {
        var state = JsonNode.Parse(stored.State)!.AsObject();
        state.Remove("decision");
        return stored with { State = state.ToJsonString() };
    }));

    private static long Micro(int seconds) => (RecordedExample.Start.AddSeconds(seconds) - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;

    private static RecordedExample BlamesAnOutage() => Asked().AddEvent(
        "decided", actor: null, new { outcome = "rejected", cause = "timeout", reason = TimeoutCheck.OutageReason },
        RecordedExample.Start.AddSeconds(121));
}
