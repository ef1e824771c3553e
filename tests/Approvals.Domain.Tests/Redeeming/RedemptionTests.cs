using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Redeeming;

public sealed class RedemptionTests
{
    private static readonly Caller Ci = new(Principal.Service("ci"), [], Roles.Requester);

    private static readonly ApprovalRequest Request = Some.Request(1) with
    {
        Requester = Ci.Self,
        Policy = new PolicyReference("deploy", 1),
        ValidForMs = 600_000,
    };

    [Fact]
    public void Approval_is_redeemed_once_for_each_audience_and_a_repeat_gets_the_same_token()
    {
        var scenario = Given(Asked(Request), Approved(Ann));
        scenario.When(Redeem("vault")).ThenState(approval => approval.ShouldBeOfType<Approval.Decided>().RedemptionFor("vault").ShouldNotBeNull());
        scenario.After(TimeSpan.FromMinutes(4)).When(Redeem("vault")).ThenUnchanged();
        scenario.When(Redeem("aws")).Last!.Events.Count.ShouldBe(1);
        scenario.After(TimeSpan.FromMinutes(2)).When(Redeem("vault")).ThenRefused(RefusalCode.AlreadyRedeemed);
    }

    [Fact]
    public void Token_never_outlives_the_approval()
    {
        var scenario = Given(Asked(Request), Approved(Ann), Minutes(9)).When(Redeem("vault"));
        var approval = (Approval.Decided)scenario.Approval!;
        approval.RedemptionFor("vault")!.ExpiresAt.ShouldBeLessThanOrEqualTo(approval.ValidUntil!.Value);
        scenario.After(TimeSpan.FromMinutes(2)).When(Redeem("aws")).ThenRefused(RefusalCode.Expired);
        Given(Asked(Request with { ValidForMs = 999 }), Approved(Ann)).When(Redeem("vault")).ThenRefused(RefusalCode.Expired);
    }

    [Fact]
    public void Only_what_was_approved_under_a_policy_is_redeemed_and_only_by_its_requester()
    {
        Given(Asked(Request)).When(Redeem("vault")).ThenRefused(RefusalCode.NotDecided);
        Given(Asked(Request), Rejected(Ann)).When(Redeem("vault")).ThenRefused(RefusalCode.NotApproved);
        Given(Asked(Request with { Policy = null }), Approved(Ann)).When(Redeem("vault")).ThenRefused(RefusalCode.PolicyViolation);
        Given(Asked(Request), Approved(Ann)).When(Redeem("vault") with { IsAudienceAllowed = false }).ThenRefused(RefusalCode.PolicyViolation);
        Given(Asked(Request), Approved(Ann)).When(Redeem("vault") with { Caller = Ann }).ThenRefused(RefusalCode.Forbidden);
        Given(Asked(Request), Approved(Ann)).When(Redeem("vault") with { ContextHash = "sha256:other" }).ThenRefused(RefusalCode.ContextMismatch);
        Given(Asked(Request), Approved(Ann), Done(Erase(Some.Operator))).When(Redeem("vault")).ThenRefused(RefusalCode.Erased);
    }

    [Theory]
    [InlineData(Roles.None)]
    [InlineData(Roles.Approver | Roles.Auditor | Roles.Operator)]
    public void Key_with_the_name_of_the_requester_cannot_redeem_without_the_requester_role(Roles roles)
    {
        var command = Redeem("vault") with { Caller = Ci with { Roles = roles } };
        Given(Asked(Request), Approved(Ann)).When(command).ThenRefused(RefusalCode.Forbidden);
        Given(Asked(Request), Approved(Ann), Done(Redeem("vault"))).When(command).ThenRefused(RefusalCode.Forbidden);
    }

    [Fact]
    public void Cause_is_checked_only_after_the_request_was_approved()
    {
        var command = Redeem("vault") with { AllowedCauses = [Cause.Override] };
        Given(Asked(Request)).When(command).ThenRefused(RefusalCode.NotDecided);
        Given(Asked(Request), Rejected(Ann)).When(command).ThenRefused(RefusalCode.NotApproved);
        Given(Asked(Request), Approved(Ann)).When(command).ThenRefused(RefusalCode.PolicyViolation);
        Given(Asked(Request), Approved(Ann)).When(command with { AllowedCauses = [Cause.Votes] }).Last!.Refusal.ShouldBeNull();
    }

    [Fact]
    public void Newer_request_ends_a_pending_one_and_no_decided_one()
    {
        var newer = new Guid(7, 7, 7, new byte[8]);
        var scenario = Given(Asked(Request)).When(new ApprovalCommand.Supersede(newer)).Then(Decided(Outcome.Cancelled, Cause.Superseded));
        ((Approval.Decided)scenario.Approval!).Decision.SupersededBy.ShouldBe(newer);
        Given(Asked(Request), Approved(Ann)).When(new ApprovalCommand.Supersede(newer)).ThenUnchanged();
    }

    [Fact]
    public void Who_started_the_run_reads_and_cancels_but_does_not_decide()
    {
        var started = Some.Request(1) with { Requester = Ci.Self, Initiator = Ann.Self };
        Given(Asked(started)).When(Approve(Ann)).ThenRefused(RefusalCode.SelfApproval);
        Given(Asked(started)).When(DelegateTo(Bob, Ann)).ThenRefused(RefusalCode.DelegationRefused);
        Given(Asked(started)).When(Cancel(Ann with { Roles = Roles.None })).Then(Decided(Outcome.Cancelled, Cause.Cancel));
        Given(Asked(started with { AllowSelfApproval = true })).When(Approve(Ann)).Last!.Refusal.ShouldBeNull();
    }

    [Fact]
    public void Under_a_policy_a_service_votes_only_where_a_rule_names_it()
    {
        var bot = new Caller(Principal.Service("bot"), [Security], Roles.Approver);
        Given(Asked(Request with { Stages = [new Stage(null, [new Rule([], 1)])] })).When(Approve(bot)).ThenRefused(RefusalCode.NotAnApprover);
        Given(Asked(Request with { Stages = [new Stage(null, [new Rule([Security], 1)])] })).When(Approve(bot)).Last!.Refusal.ShouldNotBeNull();
        Given(Asked(Request with { Stages = [new Stage(null, [new Rule([bot.Self], 1)])] })).When(Approve(bot)).Last!.Refusal.ShouldBeNull();
        Given(Asked(Request with { Policy = null, Stages = [new Stage(null, [new Rule([], 1)])] })).When(Approve(bot)).Last!.Refusal.ShouldBeNull();
    }

    private static PastStep Asked(ApprovalRequest request) => Done(Create(request, by: Ci));

    private static ApprovalCommand.Redeem Redeem(string audience) =>
        new(Ci, audience) { IsAudienceAllowed = true, TokenId = new Guid(1, 2, 3, new byte[8]), KeyId = "key", LifetimeMs = 300_000 };
}
