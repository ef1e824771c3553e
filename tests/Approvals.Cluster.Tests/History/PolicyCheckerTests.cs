using Approvals.Cluster.Tests.Support;
using static Approvals.Cluster.Tests.Support.RecordedExample;

namespace Approvals.Cluster.Tests.History;

/// <summary>Like <see cref="CheckerTests"/>, for named policies, routing, allowances, tokens, revocations and results.</summary>
public sealed class PolicyCheckerTests
{
    private const string Dora = "user:dora";
    private const int Large = 600;
    private const int TooLarge = 950;

    private static readonly Dictionary<string, (Func<RecordedExample> Create, string Found)> FaultyHistories = new(StringComparer.Ordinal)
    {
        ["an allowance is used once too often"] =
            (() => Granted().Covers(Next()).Covers(Next(3)).Covers(Next(4)), "an allowance of 2 uses was used 3 times"),
        ["an allowance covers more requests than it counted"] =
            (() => Granted().Covers(Next()).Covers(Next(3)).Covers(Next(4), isCounted: false), "used 2 times and covers 3 requests"),
        ["an allowance covers a request without counting it"] = (() => Granted().Covers(Next(), isCounted: false), "counted no use"),
        ["an allowance is used although one vote granted none"] =
            (() => Asked().Grants(Ann, 2).Approves(Bob).Decided("approved", "votes").Covers(Next()), "an allowance of 0 uses"),
        ["a vote grants more uses than the voter sent"] =
            (() => Granted().With(run => run.Change(Verb.Approve, vote => vote with { Argument = "1" })), "never asked for the vote-cast"),
        ["an allowance is used after a person ended it"] = (() => Granted().EndsAllowance().Covers(Next()), "after its end"),
        ["an allowance is used after the revocation"] = (() => Granted().Revokes().Covers(Next()), "after its end"),
        ["an allowance is used after its time"] =
            (() => Granted().AddEvent("commented", null, new { by = Ann, text = "" }, Start.AddHours(2)).Covers(Next()), "after its end"),
        ["an allowance expires early"] = (() => Granted().AddEvent("allowance-ended", null, new { reason = "time" }), "early"),
        ["an allowance never expires"] = (() => Granted().With(run => run.ReadAt = Start.AddHours(2)), "allowance is still active"),
        ["an acknowledged end of an allowance is lost"] =
            (() => Granted().AddOperation(Verb.EndAllowance, Requester), "the allowance is still active"),
        ["an allowance covers another tool"] = (() => Granted().Covers(Next(tool: "delete")), "another value at /tool"),
        ["an allowance covers a request with an additional stage"] = (() => Granted().Covers(Next(amount: Large)), "an additional stage"),
        ["an allowance covers a request under a newer policy version"] =
            (() => Granted().PutsPolicy(2).Covers(Next(version: 2)), "another policy version"),
        ["a token is issued after an acknowledged revocation"] = (() => Approved().Revokes().Redeems("vault"), "had been acknowledged"),
        ["a token is handed out again after an acknowledged revocation"] =
            (() => Approved().Redeems("vault").Revokes().ReceivesToken("vault"), "had been acknowledged"),
        ["a token is recorded after a revocation without a response"] =
            (() => Approved().Revokes(End.Unknown).Redeems("vault"), "after the revocation"),
        ["a token is not in the journal"] = (() => Approved().ReceivesToken("vault"), "not in the journal"),
        ["an audience gets two tokens"] = (() => Approved().Redeems("vault").Redeems("vault"), "redeemed 2 times for vault"),
        ["a pending request is redeemed"] = (() => Asked().Redeems("vault"), "although it is pending"),
        ["a redeem is refused although nobody revoked"] = (() => Approved().IsRefused(Verb.Redeem, "expired"), "which was never so"),
        ["a revocation is refused as undecided after the decision was shown"] =
            (() => Approved().Reads().IsRefused(Verb.RevokeApproval, "not-decided"), "which was never so"),
        ["an acknowledged revocation is lost"] = (() => Approved().AddOperation(Verb.RevokeApproval, Requester), "it is not revoked"),
        ["an approval gets two results"] = (() => Approved().Reports("first").Reports("second"), "has 2 results"),
        ["a pending request gets a result"] = (() => Asked().Reports("first"), "although it is pending"),
        ["a voter reports the result"] = (() => Approved().Reports("first", Ann), "is not the requester"),
        ["a different result is acknowledged"] =
            (() => Approved().Reports("first").AddOperation(Verb.ReportResult, Requester, "second"), "the result is missing or different"),
        ["an identical result is refused"] =
            (() => Approved().Reports("first").IsRefused(Verb.ReportResult, "already-reported", "first"), "which was never so"),
        ["a request is admitted under a replaced policy version"] =
            (() => Under(1).PutsPolicy(1).PutsPolicy(2).Created(), "version 2 of policy deploy had been acknowledged before the call"),
        ["a request is admitted under a future policy version"] = (() => Under(2).PutsPolicy(1).Created().PutsPolicy(2), "nobody had sent"),
        ["a request is admitted under an unknown policy version"] = (() => Under(2).PutsPolicy(1).Created(), "admitted under version 2"),
        ["an acknowledged policy version is lost"] = (() => Approved().PutsPolicy(2).With(run => run.Policies.RemoveAt(1)), "not stored"),
        ["a stage that applies is skipped"] =
            (() => new RecordedExample { PolicyVersion = 1, Amount = Large }.PutsPolicy(1).Created(), "has the stages"),
        ["a stage loses its mandatory flag"] = (() => Under(1).PutsPolicy(1, isMandatory: true).Created(), "has the stages"),
        ["a timeout skips a mandatory stage"] = (() => TimesOut(Mandatory(), "approved"), "a timeout was to make it rejected"),
        ["a rule skips a mandatory stage"] = (() => Mandatory().Decided("approved", "auto"), "a mandatory stage applies"),
        ["an allowance skips a mandatory stage"] =
            (() => Granted().Covers(new() { Id = Next().Id, Label = "next", IsMandatory = true }), "a mandatory stage applies"),
        ["a request with a mandatory stage grants an allowance"] =
            (() => Mandatory().Grants(Ann, 2).Grants(Bob, 2).Decided("approved", "votes").Covers(Next()), "an allowance of 0 uses"),
        ["an escalation target votes in a mandatory stage"] = (() => Escalated(Mandatory()).Approves(Dora), "without a voting right"),
        ["a rule does not reject"] = (() => Under(1, TooLarge).PutsPolicy(1).Created(), "was not rejected at its creation"),
        ["a request is rejected without a rule"] = (() => Asked().Decided("rejected", "auto"), "no rule matches"),
    };

    private static readonly Dictionary<string, Func<RecordedExample>> ValidHistories = new(StringComparer.Ordinal)
    {
        ["an allowance is used up"] = () => Granted().Covers(Next()).Covers(Next(3)),
        ["a timeout rejects because of a mandatory stage"] = () => TimesOut(Mandatory(), "rejected"),
        ["a mandatory stage is completed by votes"] = () => Mandatory().Grants(Ann, 2).Grants(Bob, 2).Decided("approved", "votes"),
        ["a result follows a revocation, and a different one is refused"] =
            () => Approved().Revokes().Reports("first").IsRefused(Verb.ReportResult, "already-reported", "second"),
        ["a use is lost with its node"] = () => Granted().AddEvent("allowance-used", Requester, new { by = Guid.Empty }),
        ["an allowance is ended after a use"] = () => Granted().Covers(Next()).EndsAllowance(),
        ["a token is handed out twice before the revocation"] =
            () => Approved().Redeems("vault").ReceivesToken("vault").Redeems("aws").Revokes().IsRefused(Verb.Redeem, "expired"),
        ["a token arrives after the revocation that it raced"] = () => Approved().Redeems("vault").Revokes()
            .With(run => run.Change(Verb.Redeem, redeem => redeem with { Completed = run.Last(Verb.RevokeApproval).Completed + 1 })),
        ["the policy changes during the call"] = () => Under(1, TooLarge).PutsPolicy(1).PutsPolicy(2).Created().Decided("rejected", "auto")
            .With(run => run.Change(Verb.Create, create => create with { Invoked = run.Last(Verb.PutPolicy).Invoked })),
        ["the policy changes while the request is pending"] =
            () => Asked().PutsPolicy(2).Approves(Ann).Approves(Bob).Decided("approved", "votes"),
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

    [Fact]
    public void Report_counts_operations_and_names_those_without_an_effect()
    {
        var report = new OperationReport(Approved().Redeems("vault").ReceivesToken("vault").Run());

        report.Lines().ShouldContain("      2 Redeem: 2 acknowledged, 0 refused, 0 without an answer");
        report.Lines().ShouldContain("      1 tokens issued");
        report.Breaches().ShouldContain("no RevokeApproval operation was acknowledged");
        report.Breaches().ShouldContain("the run has no approvals revoked");
        report.Breaches().ShouldNotContain("the run has no tokens issued");
    }

    private static RecordedExample Under(int version, int amount = 1) =>
        new() { PolicyVersion = version, Amount = amount, HasSecondStage = amount >= Large };

    private static RecordedExample Asked() => Under(1).PutsPolicy(1).Created();

    private static RecordedExample Mandatory() =>
        new RecordedExample { PolicyVersion = 1, IsMandatory = true, TimeoutAction = "approve" }.PutsPolicy(1, isMandatory: true).Created();

    private static RecordedExample TimesOut(RecordedExample run, string outcome) => run.Decided(outcome, "timeout", at: run.Deadline);

    private static RecordedExample Escalated(RecordedExample run) =>
        run.AddEvent("escalated", null, new { level = 1, to = new[] { Dora }, trigger = "unreachable", deadline = run.Deadline });

    private static RecordedExample Approved() => Asked().Approves(Ann).Approves(Bob).Decided("approved", "votes");

    /// <summary>The smaller of the two grants applies, so the allowance has two uses.</summary>
    private static RecordedExample Granted() => Asked().Grants(Ann, 3).Grants(Bob, 2).Decided("approved", "votes");

    /// <summary>Another request, which is not created yet.</summary>
    private static RecordedExample Next(int number = 2, string tool = "write", int amount = 1, int version = 1) => new()
    {
        Id = Guid.Parse($"0199a0b0-0000-7000-8000-00000000000{number}"),
        Label = $"request-{number}",
        PolicyVersion = version,
        Tool = tool,
        Amount = amount,
        HasSecondStage = amount >= Large,
    };
}
