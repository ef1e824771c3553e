using System.Text.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Routing;

public sealed class ReplayTests
{
    private const string Hour = "'timeoutMs':3600000";
    private const string Approves = "'timeoutAction':'approve'";
    private const string Escalates = "'escalation':[{'afterMs':1,'to':['user:dora']}]";
    private const string Unknown = "'autoReject':[{'when':{'path':'/amount','op':'gt','value':1},'reason':'No'}]";

    [Theory]
    [InlineData(TimeoutAction.Reject, $"{Hour},{Approves}", ReplayChange.ApprovesOnTimeout, "approved at the deadline")]
    [InlineData(TimeoutAction.Reject, $"{Hour},{Approves},'requireMinApprovers':2", ReplayChange.ApprovesOnTimeout, "2 of")]
    [InlineData(TimeoutAction.Reject, $"{Hour},{Approves},{Unknown}", null, null)]
    [InlineData(TimeoutAction.Reject, $"{Hour},'allowSelfApproval':true", ReplayChange.ChangesTerms, "changes allowSelfApproval")]
    [InlineData(TimeoutAction.Reject, $"{Hour},{Escalates}", ReplayChange.ChangesTerms, "changes escalation")]
    [InlineData(TimeoutAction.Reject, $"{Hour},'requireMinRejections':2", ReplayChange.ChangesTerms, "changes requireMinRejections")]
    [InlineData(TimeoutAction.Reject, Hour, null, null)]
    [InlineData(TimeoutAction.Approve, Hour, ReplayChange.RejectsOnTimeout, "rejected at the last deadline")]
    [InlineData(TimeoutAction.Approve, $"{Hour},{Approves},{Unknown}", ReplayChange.RejectsOnTimeout, "changes timeoutAction")]
    [InlineData(TimeoutAction.Approve, "'timeoutMs':null", ReplayChange.ChangesTerms, "changes timeoutMs")]
    [InlineData(TimeoutAction.Approve, $"{Hour},{Approves}", null, null)]
    public void Request_that_timed_out_gets_the_timeout_action_of_the_draft(
        TimeoutAction action, string draft, ReplayChange? change, string? text)
    {
        var difference = Replay(TimedOut(Request(timeoutAction: action)), draft);

        (difference?.Change).ShouldBe(change);
        difference?.After.ShouldContain(text!);
    }

    [Theory]
    [InlineData(false, $"'timeoutMs':60000,{Approves}", ReplayChange.ApprovesRejected)]
    [InlineData(false, $"{Hour},{Approves},'requireMinRejections':2", ReplayChange.ChangesTerms)]
    [InlineData(false, $"{Hour},{Approves}", ReplayChange.ChangesTerms)]
    [InlineData(true, "'timeoutMs':60000", ReplayChange.RejectsOnTimeout)]
    [InlineData(true, "'timeoutMs':1800000", ReplayChange.ChangesTerms)]
    public void Deadline_of_the_draft_can_overtake_a_vote_after_ten_minutes(bool wasApproved, string draft, ReplayChange change)
    {
        var past = Given(Requested(Request()), Minutes(10), wasApproved ? Approved(Ann) : Rejected(Ann)).Decision();

        Replay(past, draft).ShouldNotBeNull().Change.ShouldBe(change);
    }

    [Fact]
    public void Request_whose_requester_stopped_waiting_is_not_approved_on_timeout()
    {
        var past = TimedOut(Request() with { WaitsForMs = 60_000 });

        Replay(past, $"{Hour},{Approves}").ShouldNotBeNull().Change.ShouldBe(ReplayChange.ChangesTerms);
    }

    [Theory]
    [InlineData(0, ReplayChange.ChangesTerms)]
    [InlineData(1, ReplayChange.ApprovesOnTimeout)]
    public void Timeout_of_the_draft_approves_only_after_its_mandatory_stage(int votes, ReplayChange change)
    {
        var request = Request(stages: [StageOf(OneOf(Ann.Self)), StageOf(OneOf(Bob.Self))]);
        var past = Given([Requested(request), .. Enumerable.Repeat(Approved(Ann), votes), Minutes(61), Done(RunDueTimers())]).Decision();
        const string Stages = "'stages':[{'mandatory':true,'rules':[{'from':['user:ann']}]},{'rules':[{'from':['user:bob']}]}]";

        var difference = Replay(past, $"{Stages},{Hour},{Approves}").ShouldNotBeNull();

        difference.Change.ShouldBe(change);
        difference.After.ShouldEndWith("changes mandatory, timeoutAction");
    }

    [Fact]
    public void Enforced_form_refuses_a_past_request_that_does_not_fit() =>
        Replay(TimedOut(Request()), "'enforceForm':true,'form':[{'name':'db','required':true}]")
            .ShouldNotBeNull().After.ShouldBe("refused: context.db: This input is required.");

    [Fact]
    public void Changed_fields_are_named_without_any_past_request()
    {
        var current = Policy(Hour);
        var draft = Policy($"{Hour},{Approves},{Unknown},'audiences':['vault']");

        PolicyComparison.ChangedFields(current, draft).ShouldBe(["audiences", "autoReject", "timeoutAction"]);
        ReplayDifference.NotSimulatedChanges(current, draft).ShouldBe(["audiences", "timeoutAction"]);
        PolicyComparison.ChangedFields(current with { Name = "refunds", Version = 3 }, current).ShouldBeEmpty();
        PolicyComparison.ChangedFields(current, Policy("'timeoutMs':null")).ShouldBe(["timeoutMs"]);
        PolicyComparison.ChangedFields(null, current).ShouldBe(["approvers", "timeoutAction", "timeoutMs"]);
    }

    private static Approval.Decided TimedOut(ApprovalRequest request) =>
        Given(Requested(request), Minutes(61), Done(RunDueTimers())).Decision();

    private static ReplayDifference? Replay(Approval past, string draft) =>
        ReplayDifference.Of(past, Policy(draft), new RequestDefaults(), MinimumPolicy.None);

    private static PolicyDocument Policy(string terms)
    {
        var approvers = terms.Contains("'stages'", StringComparison.Ordinal) ? "" : "'approvers':['user:ann','user:bob','user:carl'],";
        var json = $"{{{approvers}{terms}}}".Replace('\'', '"');
        var draft = JsonSerializer.Deserialize(json, DomainJson.Compact.PolicyDocument)!;
        return PolicyValidator.Validate(draft, new RequestDefaults()).Document.ShouldNotBeNull();
    }
}
