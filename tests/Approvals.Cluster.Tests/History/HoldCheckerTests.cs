using Approvals.Cluster.Tests.Support;
using static Approvals.Cluster.Tests.Support.RecordedExample;

namespace Approvals.Cluster.Tests.History;

/// <summary>Like <see cref="CheckerTests"/>, for freezes, lifts, exemptions, start times and starts.</summary>
public sealed class HoldCheckerTests
{
    private const string DuringFreeze = "approved during the freeze";

    private static readonly DateTimeOffset Later = Start.AddMinutes(1);

    private static readonly Dictionary<string, (Func<RecordedExample> Create, string Found)> FaultyHistories = new(StringComparer.Ordinal)
    {
        ["votes approve during a freeze"] = (() => Approved(Asked().Freezes()), DuringFreeze),
        ["a decision from before a freeze is committed during it"] =
            (() => Asked().Approves(Ann).Approves(Bob).Freezes().Reads().Released(Start.AddSeconds(7)).Reads(), DuringFreeze),
        ["a lift releases despite another freeze"] = (() => Ready().Freezes("second").Lifts().Released(), DuringFreeze),
        ["an exemption applies to a later freeze"] = (() => Approved(Asked().Freezes().Exempts().Freezes("second")), DuringFreeze),
        ["an exemption replaces the votes"] = (() => Asked().Freezes().Exempts().Released(), "the votes do not say so"),
        ["an earlier approval is collected"] = (() => Approved(Asked()).Freezes().Collects(), "used the approval"),
        ["an earlier approval is redeemed"] = (() => Approved(Asked()).Freezes().Redeems("vault"), "used the approval"),
        ["a retry starts during a freeze"] = (() => Approved(Asked()).Collects().Freezes().IsAllowedToStart(), "allowed a start"),
        ["a used approval is redeemed"] = (() => Approved(Asked()).Collects().Freezes().Redeems("vault"), "used the approval"),
        ["a run repeats its start during a freeze"] = (() => Approved(Asked()).Collects().Freezes().Starts(), "used the approval"),
        ["a second run starts"] = (() => Approved(Asked()).Collects().Starts("other"), "2 runs were allowed"),
        ["a start has no event"] = (() => Approved(Asked()).Starts(), "the journal has no start"),
        ["a repeated start has an event"] = (() => Approved(Asked()).Collects().Collects(), "started 2 times"),
        ["nobody asked for a start"] = (() => Approved(Asked()).RecordsStart(), "never asked for the start"),
        ["a revoked approval starts"] = (() => Revoked(Approved(Asked())).Collects(), "after its revocation"),
        ["a run repeats its start after a revocation"] = (() => Revoked(Approved(Asked()).Collects()).Starts(), "after a revocation"),
        ["a collection is refused without a freeze"] = (() => Approved(Asked()).IsRefusedAsFrozen(), "which was never so"),
        ["a lift releases nothing"] = (() => Ready().Lifts(), "still not released"),
        ["a lift releases late"] = (() => Ready().Lifts().Released(Later), "still not released"),
        ["a lift releases twice"] = (() => Ready().Lifts().Released().Released(), "decided 2 times"),
        ["the end of a freeze releases nothing"] = (() => Ready().HoldsUntil(Verb.StartFreeze, Later), "still not released"),
        ["a start time is ignored"] = (() => Scheduled().Released(), "before its start time"),
        ["a start time releases nothing"] = (Scheduled, "still not released"),
        ["a freeze of another policy holds"] = (() => Asked().Freezes(policy: "another").BecomesReady(), "without a hold"),
        ["a ready request stays in an inbox"] =
            (() => Ready().With(run => run.Tampering.Add(stored => stored with { OpenInboxRows = 1 })), "ready, and still"),
    };

    private static readonly Dictionary<string, Func<RecordedExample>> ValidHistories = new(StringComparer.Ordinal)
    {
        ["a freeze outlasts the run"] = Ready,
        ["a lift releases"] = () => Ready().Lifts().Released().Collects(),
        ["the end of a freeze releases"] = () => Ready().HoldsUntil(Verb.StartFreeze, Later).Released(Later),
        ["an exemption releases"] = () => Ready().Exempts().Released().Collects(),
        ["a start time releases"] = () => Scheduled().Released(Later),
        ["an earlier approval is exempted"] = () => Approved(Asked()).Freezes().IsRefusedAsFrozen().Exempts().Collects(),
        ["a run repeats its start"] = () => Approved(Asked()).Collects().Starts().Freezes().Lifts().Starts(),
        ["a retry starts after a lift"] = () => Approved(Asked()).Collects().Freezes().Lifts().IsAllowedToStart(),
        ["another policy is frozen"] = () => Approved(Asked().Freezes(policy: "another")).Collects(),
    };

    public static TheoryData<string> FaultyHistoryNames => [.. FaultyHistories.Keys];

    public static TheoryData<string> ValidHistoryNames => [.. ValidHistories.Keys];

    [Theory]
    [MemberData(nameof(FaultyHistoryNames))]
    public void Checker_finds_each_planted_fault(string name)
    {
        var (create, found) = FaultyHistories[name];
        create().Check().ShouldContain(breach => breach.Contains(found, StringComparison.Ordinal), name);
    }

    [Theory]
    [MemberData(nameof(ValidHistoryNames))]
    public void Checker_accepts_each_valid_history(string name) => ValidHistories[name]().Check().ShouldBeEmpty();

    private static RecordedExample Asked() => new RecordedExample { PolicyVersion = 1 }.PutsPolicy(1).Created();

    private static RecordedExample Approved(RecordedExample run) => run.Approves(Ann).Approves(Bob).Decided("approved", "votes");

    private static RecordedExample Revoked(RecordedExample run) =>
        run.AddEvent("revoked", Operator, new { by = Operator }).AddOperation(Verb.RevokeApproval, Operator);

    private static RecordedExample Ready() => Asked().Freezes().BecomesReady();

    private static RecordedExample Scheduled() => Asked().HoldsUntil(Verb.Create, Later).BecomesReady();
}
