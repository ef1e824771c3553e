using Approvals.Domain.Allowances;
using Approvals.Domain.Holds;
using Approvals.Domain.Json;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Tests.Holds;

namespace Approvals.Domain.Tests.Allowances;

public sealed class WaitingRequestRulesTests
{
    private static readonly Guid WaitingId = new(1, 0, 0, new byte[8]);
    private static readonly Guid PersonId = new(2, 0, 0, new byte[8]);
    private static readonly Caller Ci = new(Principal.Service("ci"), [], Roles.Requester);
    private static readonly AllowanceGrant Grant = new(1, 7_200_000);

    private static readonly ApprovalRequest Request = Some.Request(1, rejections: 2) with
    {
        Requester = Ci.Self,
        Policy = new PolicyReference("files", 1),
        Context = new RawJson("""{"tool":"write"}"""),
        Allowance = new AllowanceOffer(["/tool"], 20, 7_200_000),
    };

    [Fact]
    public void Waiting_request_is_approved_by_the_granters_and_takes_one_use()
    {
        var (granting, waiting) = (Granting(), Waiting());
        var (use, decision) = Apply(granting, waiting).ShouldNotBeNull();
        var approved = decision.After.ShouldBeOfType<Approval.Decided>();
        (approved.Decision.Outcome, approved.Decision.Cause, approved.Decision.Allowance, approved.Allowance).ShouldBe((Outcome.Approved, Cause.Allowance, granting.Id, null));
        approved.Decision.By.ShouldBe([Ann.Self]);
        (decision.NotAfter, use.NotAfter).ShouldBe((waiting.Deadline, granting.Allowance!.Until));

        var used = use.After.ShouldBeOfType<Approval.Decided>();
        used.Allowance!.Used.ShouldHaveSingleItem().Approval.ShouldBe(WaitingId);
        Apply(used, waiting with { Id = PersonId }).ShouldBeNull("no use is left");
    }

    [Fact]
    public void Rejected_decided_or_overdue_request_is_left_alone()
    {
        Apply(Granting(), Waiting(Rejected(Bob))).ShouldBeNull();
        Apply(Granting(), Waiting(Rejected(Bob), Retracted(Bob))).ShouldNotBeNull();
        Apply(Granting(), Waiting(Done(Cancel(Ci)))).ShouldBeNull();
        Apply(Granting(), Waiting(), Waiting().Deadline).ShouldBeNull();
    }

    [Fact]
    public void Revoked_or_expired_allowance_approves_nothing()
    {
        Apply(Granting(Done(new ApprovalCommand.EndAllowance(Ann))), Waiting()).ShouldBeNull();
        Apply(Granting(), Waiting() with { Deadline = null }, Granting().Allowance!.Until).ShouldBeNull();
    }

    [Fact]
    public void Request_with_another_call_target_or_policy_version_is_left_alone()
    {
        ApprovalRequest[] others =
        [
            Request with { Context = new RawJson("""{"tool":"read"}""") },
            Request with { Context = new RawJson("""{"tool":"write","server":"production"}""") },
            Request with { Policy = new PolicyReference("files", 2) },
            Request with { Requester = Principal.Service("other") },
        ];
        foreach (var other in others)
            Apply(Granting(), Waiting() with { Request = other }).ShouldBeNull();
    }

    [Fact]
    public void Request_that_a_granter_started_under_any_recorded_name_is_left_alone()
    {
        var granting = Granting() with { Votes = [Granting().Votes[0] with { Person = PersonId }] };
        Apply(granting, Waiting()).ShouldNotBeNull();
        Apply(granting, Waiting() with { Request = Request with { Initiator = Principal.User("former-name"), InitiatorPerson = PersonId } }).ShouldBeNull();
        Apply(granting, Waiting() with { Request = Request with { OtherStarters = [Ann.Self] } }).ShouldBeNull();
        Apply(granting, Waiting() with { RequesterPerson = WaitingId, Aliases = [new Participant(Ann.Self, WaitingId)] }).ShouldBeNull();
    }

    [Fact]
    public void Request_of_a_previous_holder_of_the_name_is_left_alone()
    {
        var granting = Granting() with { RequesterPerson = PersonId };
        Apply(granting, Waiting() with { RequesterPerson = PersonId }).ShouldNotBeNull();
        Apply(granting, Waiting() with { RequesterPerson = WaitingId }).ShouldBeNull();
    }

    [Fact]
    public void Allowance_only_makes_a_waiting_request_ready_during_a_freeze()
    {
        var frozen = Waiting().Under(new FreezeSet(1, [HoldSteps.Incident]));

        var after = Apply(Granting(), frozen).ShouldNotBeNull().Decision.After.ShouldBeOfType<Approval.Pending>();

        after.Ready.ShouldNotBeNull().Grounds.Cause.ShouldBe(Cause.Allowance);
    }

    private static Approval.Decided Granting(params PastStep[] later) => Given([Done(Create(Request, by: Ci)), Done(Approve(Ann) with { Allowance = Grant }), .. later]).Decision();

    private static Approval Waiting(params PastStep[] later) => Given([Done(Create(Request, by: Ci)), .. later]).Approval! with { Id = WaitingId };

    private static (DecisionResult Use, DecisionResult Decision)? Apply(Approval.Decided granting, Approval waiting, DateTimeOffset? now = null) => WaitingRequestRules.Approve(
        granting, waiting, new ApprovalCommand.UseAllowance(Ci, waiting.Id, CoveredCall.Of(waiting.Request)!) { Target = CallTarget.Of(waiting.Request) }, now ?? Some.Start);
}
