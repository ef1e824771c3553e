using System.Text.Json;
using Approvals.Domain.Allowances;
using Approvals.Domain.Audit;
using Approvals.Domain.Conditions;
using Approvals.Domain.Highlights;
using Approvals.Domain.Json;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Receipts;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Audit;

/// <summary>
/// The stored formats must never change, because journals contain them. The golden file of an event has the payload in its first line and the record
/// in its second line.
/// </summary>
public sealed class GoldenFileTests
{
    public static TheoryData<string> Names => [.. GoldenEvents.All.Select(specimen => specimen.Name)];

    private static readonly Type[] EventKinds = [.. typeof(ApprovalEvent).GetNestedTypes().Where(type => type.IsSubclassOf(typeof(ApprovalEvent)))];

    private static RecordedEvent Specimen(string name) => GoldenEvents.All.Single(specimen => specimen.Name == name).Recorded;

    [Fact]
    public void Every_event_type_has_a_golden_file() =>
        GoldenEvents.All.Select(specimen => specimen.Recorded.Event.GetType()).ShouldBe(EventKinds, ignoreOrder: true);

    [Fact]
    public void Names_of_the_event_types_never_change() => EventTypes.Names.ShouldBe(
        ["requested", "vote-cast", "vote-retracted", "delegated", "delegation-revoked", "commented", "reminded", "stage-opened", "escalated", "decided", "redeemed", "revoked",
            "result-reported", "allowance-used", "allowance-ended", "erased", "pseudonymized", "held", "hold-changed", "reopened",
            "exempted", "started", "run-released"]);

    [Fact]
    public void Unknown_event_type_is_refused() => Should.Throw<FormatException>(() => EventTypes.JsonOf("voted")).Message.ShouldContain("'voted'");

    [Theory]
    [MemberData(nameof(Names))]
    public void Event_is_written_as_in_its_golden_file(string name)
    {
        var payload = EventCodec.WritePayload(Specimen(name), GoldenEvents.Salt);
        var record = EventCodec.WriteRecord(Specimen(name), HashChain.Sha256(payload));
        EventTypes.NameOf(Specimen(name).Event).ShouldBe(name);
        $"{payload}\n{record}".ShouldMatchGoldenFile(name);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Event_is_read_from_its_golden_file(string name)
    {
        var lines = GoldenFile.Lines(name);
        var read = EventCodec.Read(Id, 3, Specimen(name).At, lines[0]);
        EventCodec.WritePayload(read, GoldenEvents.Salt).ShouldBe(lines[0]);
        read.Event.ShouldBeOfType(Specimen(name).Event.GetType());
        (read with { Event = Specimen(name).Event }).ShouldBe(Specimen(name));
        JsonSerializer.Deserialize(lines[1], DomainJson.Compact.AuditRecord)!.Type.ShouldBe(name);
    }

    [Fact]
    public void Condition_that_cannot_be_judged_is_written_and_read_as_in_its_golden_file()
    {
        var condition = new Condition { Not = new Condition { Path = "/amount", Op = "gt", Value = new RawJson("1000") } };
        var requested = (ApprovalEvent.Requested)Specimen("requested").Event with { AutoApproval = ConditionEvaluator.Evaluate(condition, new RawJson("""{"amount":"5000"}""")) };
        var payload = EventCodec.WritePayload(Specimen("requested") with { Event = requested }, GoldenEvents.Salt);
        payload.ShouldMatchGoldenFile("requested-unknown");

        var read = ((ApprovalEvent.Requested)EventCodec.Read(Id, 1, Start, payload).Event).AutoApproval.ShouldNotBeNull();
        (read.Held, read.Unknown, read.Findings.Single().Held, read.Findings.Single().Unknown).ShouldBe((false, true, false, true));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Every_event_can_be_applied_to_pending_and_decided_approvals(string name)
    {
        var recorded = Specimen(name) with { Version = 9 };
        foreach (var before in new[] { Given(Requested(GoldenEvents.FullRequest)).Approval, Given(Requested(), Approved(Ann)).Approval })
        {
            var after = Evolver.Evolve(before, recorded);
            (after.Version, after.UpdatedAt).ShouldBe((9, recorded.At));
            if (recorded.Key is { } key)
                after.Keys.ShouldContain(key);
        }
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Only_the_event_requested_can_be_the_first_event(string name)
    {
        if (name == "requested")
            Evolver.Evolve(null, Specimen(name)).ShouldBeOfType<Approval.Pending>();
        else
            Should.Throw<InvalidOperationException>(() => Evolver.Evolve(null, Specimen(name)));
    }

    [Fact]
    public void Approval_request_is_stored_as_in_its_golden_file() =>
        JsonSerializer.Serialize(GoldenEvents.FullRequest, DomainJson.Compact.ApprovalRequest).ShouldMatchGoldenFile("approval-request");

    [Fact]
    public void Approval_request_under_a_named_policy_is_stored_and_read_as_in_its_golden_file()
    {
        var request = GoldenEvents.FullRequest with
        {
            Requester = Principal.Service("ci"),
            Initiator = Rita.Self,
            Policy = new PolicyReference("production-deploy", 3),
            Concurrency = "checkout-production",
            ValidForMs = 3_600_000,
        };
        var text = JsonSerializer.Serialize(request, DomainJson.Compact.ApprovalRequest);
        text.ShouldMatchGoldenFile("approval-request-policy");
        var read = JsonSerializer.Deserialize(text, DomainJson.Compact.ApprovalRequest)!;
        (read.Initiator, read.Policy, read.Concurrency, read.ValidForMs).ShouldBe((request.Initiator, request.Policy, request.Concurrency, request.ValidForMs));
    }

    [Fact]
    public void Approval_request_with_highlights_is_stored_and_read_as_in_its_golden_file()
    {
        var request = GoldenEvents.FullRequest with
        {
            Highlights = [new Highlight { Path = "/costUsd", Label = "Cost", Kind = HighlightKind.Money, Currency = "USD" }, new Highlight { Before = "/old", After = "/new", Kind = HighlightKind.Diff }],
            Link = "https://ci.example.com/runs/4711",
        };
        var text = JsonSerializer.Serialize(request, DomainJson.Compact.ApprovalRequest);
        text.ShouldMatchGoldenFile("approval-request-highlights");
        var read = JsonSerializer.Deserialize(text, DomainJson.Compact.ApprovalRequest)!;
        read.Highlights.ShouldBe(request.Highlights);
        read.Link.ShouldBe(request.Link);
    }

    [Fact]
    public void Decision_that_a_newer_request_made_is_stored_and_read_as_in_its_golden_file()
    {
        var decided = Specimen("decided") with { Event = new ApprovalEvent.Decided(Outcome.Cancelled, Cause.Superseded, []) { SupersededBy = Id } };
        var payload = EventCodec.WritePayload(decided, GoldenEvents.Salt);
        payload.ShouldMatchGoldenFile("decided-superseded");
        ((ApprovalEvent.Decided)EventCodec.Read(Id, 3, decided.At, payload).Event).SupersededBy.ShouldBe(Id);
    }

    [Fact]
    public void What_a_vote_and_its_decision_allow_is_stored_and_read_as_in_its_golden_files()
    {
        var vote = (ApprovalEvent.VoteCast)Specimen("vote-cast").Event with { Allowance = new AllowanceGrant(10, 3_600_000) };
        var granted = new ApprovalEvent.Decided(Outcome.Approved, Cause.Votes, [Ann.Self]) { Grants = vote.Allowance };
        var covered = new ApprovalEvent.Decided(Outcome.Approved, Cause.Allowance, [Ann.Self]) { Allowance = Id };
        ReadAgain("vote-cast", vote, "vote-cast-allowance").ShouldBeOfType<ApprovalEvent.VoteCast>().Allowance.ShouldBe(vote.Allowance);
        ReadAgain("decided", granted, "decided-grants").ShouldBeOfType<ApprovalEvent.Decided>().Grants.ShouldBe(vote.Allowance);
        ReadAgain("decided", covered, "decided-allowance").ShouldBeOfType<ApprovalEvent.Decided>().Allowance.ShouldBe(Id);

        static ApprovalEvent ReadAgain(string name, ApprovalEvent happened, string file)
        {
            var payload = EventCodec.WritePayload(Specimen(name) with { Event = happened }, GoldenEvents.Salt);
            payload.ShouldMatchGoldenFile(file);
            return EventCodec.Read(Id, 3, Start, payload).Event;
        }
    }

    [Fact]
    public void Stage_that_opens_after_silence_is_stored_and_read_as_in_its_golden_file()
    {
        var opened = SilentScenario().Journal[^1];
        var payload = EventCodec.WritePayload(opened, GoldenEvents.Salt);
        payload.ShouldMatchGoldenFile("stage-opened-after-silence");
        var read = EventCodec.Read(Id, opened.Version, opened.At, payload).Event.ShouldBeOfType<ApprovalEvent.StageOpened>();
        (read.AfterSilence, read.Deadline).ShouldBe((true, Start.AddHours(2)));
        read.SilentPlaces.ShouldHaveSingleItem().People.ShouldHaveSingleItem();
    }

    [Fact]
    public void Snapshot_after_silence_is_stored_and_read_as_in_its_golden_file()
    {
        var approval = SilentScenario().Approval!;
        var text = JsonSerializer.Serialize(ApprovalSnapshot.Of(approval), DomainJson.Compact.ApprovalSnapshot);
        text.ShouldMatchGoldenFile("snapshot-after-silence");
        var restored = JsonSerializer.Deserialize(text, DomainJson.Compact.ApprovalSnapshot)!.Restore(Id, approval.Request);
        Decider.Decide(Id, restored, Approve(Ann), restored.UpdatedAt).Refusal.ShouldNotBeNull().Code.ShouldBe(RefusalCode.AlreadyVoted);
    }

    [Fact]
    public void Approval_request_with_an_allowance_is_stored_and_read_as_in_its_golden_file()
    {
        var request = GoldenEvents.FullRequest with { Policy = new PolicyReference("tools", 1), Allowance = new AllowanceOffer(["/tool"], 20, 7_200_000) };
        var text = JsonSerializer.Serialize(request, DomainJson.Compact.ApprovalRequest);
        text.ShouldMatchGoldenFile("approval-request-allowance");
        JsonSerializer.Deserialize(text, DomainJson.Compact.ApprovalRequest)!.Allowance.ShouldNotBeNull().IsSameAs(request.Allowance).ShouldBeTrue();
    }

    [Fact]
    public void Approval_request_with_the_trace_of_its_requester_has_one_more_member()
    {
        const string Trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
        var text = JsonSerializer.Serialize(GoldenEvents.FullRequest with { TraceParent = Trace }, DomainJson.Compact.ApprovalRequest);
        text.ShouldBe(GoldenFile.Lines("approval-request").Single()[..^1] + $$""","traceParent":"{{Trace}}"}""");
        JsonSerializer.Deserialize(text, DomainJson.Compact.ApprovalRequest)!.TraceParent.ShouldBe(Trace);
    }

    [Fact]
    public void Snapshot_of_a_pending_approval_is_stored_as_in_its_golden_file() =>
        JsonSerializer.Serialize(ApprovalSnapshot.Of(PendingScenario().Approval!), DomainJson.Compact.ApprovalSnapshot).ShouldMatchGoldenFile("snapshot-pending");

    [Fact]
    public void Snapshot_of_an_erased_approval_is_stored_as_in_its_golden_file() =>
        JsonSerializer.Serialize(ApprovalSnapshot.Of(DecidedScenario().When(Erase(Operator)).Approval!), DomainJson.Compact.ApprovalSnapshot)
            .ShouldMatchGoldenFile("snapshot-erased");

    [Fact]
    public void Snapshot_after_an_escalation_has_the_escalation_levels_of_the_stages_that_closed_before()
    {
        var approval = Given(
            Requested(Request(stages: [StageOf(OneOf(Ann.Self)), StageOf(OneOf(Bob.Self))], escalation: [Level(15, Carl.Self)])),
            Approved(Ann), Minutes(15), Done(RunDueTimers())).Approval!;
        var text = JsonSerializer.Serialize(ApprovalSnapshot.Of(approval), DomainJson.Compact.ApprovalSnapshot);
        LevelsIn(text).ShouldBe([0]);
        // An earlier version did not write them.
        LevelsIn(text.Replace("\"closedStageLevels\":[0],", "", StringComparison.Ordinal)).ShouldBe([1]);

        IReadOnlyList<int> LevelsIn(string snapshot) =>
            JsonSerializer.Deserialize(snapshot, DomainJson.Compact.ApprovalSnapshot)!.Restore(Id, approval.Request).ClosedStageLevels;
    }

    [Fact]
    public void Snapshot_has_no_escalation_levels_of_closed_stages_if_no_escalation_followed() =>
        JsonSerializer.Serialize(
            ApprovalSnapshot.Of(Given(Requested(Request(stages: [StageOf(OneOf(Ann.Self)), StageOf(OneOf(Bob.Self))])), Approved(Ann)).Approval!),
            DomainJson.Compact.ApprovalSnapshot).ShouldNotContain("closedStageLevels");

    [Fact]
    public void View_of_a_pending_approval_matches_its_golden_file() =>
        JsonSerializer.Serialize(ApprovalView.Of(PendingScenario().Approval!, Start), DomainJson.Compact.ApprovalView)
            .ShouldMatchGoldenFile("view-pending");

    [Fact]
    public void View_of_a_decided_approval_matches_its_golden_file() =>
        JsonSerializer.Serialize(ApprovalView.Of(DecidedScenario().Approval!, Start), DomainJson.Compact.ApprovalView)
            .ShouldMatchGoldenFile("view-decided");

    [Fact]
    public void Receipt_matches_its_golden_file() =>
        JsonSerializer.Serialize(ReceiptView.Of((Approval.Decided)DecidedScenario().Approval!), DomainJson.Compact.ReceiptView).ShouldMatchGoldenFile("receipt");

    [Fact]
    public void Policy_view_matches_its_golden_file() =>
        JsonSerializer.Serialize(PolicyView.Of(GoldenEvents.FullRequest), DomainJson.Compact.PolicyView).ShouldMatchGoldenFile("policy");

    [Fact]
    public void View_of_an_erased_approval_has_the_hash_of_the_context_but_no_context()
    {
        var view = ApprovalView.Of(DecidedScenario().When(Erase(Operator)).Approval!, Start);
        view.Context.ShouldBeNull();
        view.ContextHash.ShouldBe(ApprovalView.Of(DecidedScenario().Approval!, Start).ContextHash);
    }

    [Theory]
    [InlineData("snapshot-pending")]
    [InlineData("snapshot-erased")]
    public void Snapshot_is_read_from_its_golden_file(string name)
    {
        var text = GoldenFile.Lines(name).Single();
        var request = JsonSerializer.Deserialize(GoldenFile.Lines("approval-request").Single(), DomainJson.Compact.ApprovalRequest)!;
        var restored = JsonSerializer.Deserialize(text, DomainJson.Compact.ApprovalSnapshot)!.Restore(Id, request);
        restored.Id.ShouldBe(Id);
        JsonSerializer.Serialize(restored.Request, DomainJson.Compact.ApprovalRequest).ShouldBe(GoldenFile.Lines("approval-request").Single());
        JsonSerializer.Serialize(ApprovalSnapshot.Of(restored), DomainJson.Compact.ApprovalSnapshot).ShouldBe(text);
    }

    private static Scenario PendingScenario() => Given(
        Requested(GoldenEvents.FullRequest), Minutes(1),
        Done(
            Approve(Ann.In(Security), "Seen", """{"ticket":"CHG-1"}""") with { Key = Key("k1") },
            DelegateTo(Bob.In(Security), Dora),
            DelegateTo(Carl.In(Security), Dora),
            Comment(Rita, "Please hurry"),
            Remind(Rita),
            RevokeDelegation(Carl.In(Security)),
            Approve(Dora, "Seen too", """{"ticket":"CHG-2"}"""),
            Retract(Dora)),
        Minutes(14), Done(RunDueTimers()));

    private static Scenario SilentScenario() => Given(
        Requested(Request(stages: [StageOf(OneOf(Ann.Self)), StageOf(OneOf(Ann.Self, Bob.Self))], timeoutAction: TimeoutAction.Approve)),
        Minutes(60), Done(RunDueTimers()));

    private static Scenario DecidedScenario() => PendingScenario().When(Override(Operator)).When(Minutes(1));
}
