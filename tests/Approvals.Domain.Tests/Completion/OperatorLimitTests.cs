using Approvals.Domain.Inbox;
using Approvals.Domain.Notifications;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Completion;

public sealed class OperatorLimitTests
{
    private static readonly Caller OperatorsKey = new(Principal.Service("tool"), [], Roles.Operator)
    {
        KeyCreators = [new Participant(Principal.Service("first-key")), new Participant(Operator.Self)],
    };

    private static readonly ApprovalRequest OwnRun = Request() with { Initiator = Operator.Self };

    private static readonly ApprovalRequest Administration =
        Request(from: [Ann.Self, Security]) with { Administration = new AdministrationMark("digest") };

    [Fact]
    public void Policy_without_overrides_refuses_both_outcomes_and_a_replacement() =>
        Given(Requested(Request() with { ForbidsOverride = true }))
            .When(Override(Operator)).ThenRefused(RefusalCode.PolicyViolation)
            .When(Override(Operator, Outcome.Rejected)).ThenRefused(RefusalCode.PolicyViolation)
            .When(Replace(Operator)).ThenRefused(RefusalCode.PolicyViolation);

    [Fact]
    public void Operator_cannot_get_around_their_own_run_through_a_key() =>
        Given(Requested(OwnRun))
            .When(Override(OperatorsKey)).ThenRefused(RefusalCode.SelfApproval)
            .When(Replace(OperatorsKey)).ThenRefused(RefusalCode.SelfApproval);

    [Fact]
    public void Operator_can_replace_an_approver_of_their_own_run_in_person_but_not_with_themselves()
    {
        Given(Requested(OwnRun), Done(Replace(Operator))).Open().Delegations.ShouldHaveSingleItem().To.ShouldBe(Dora.Self);
        Given(Requested(OwnRun)).When(Replace(Operator) with { To = Operator.Self }).ThenRefused(RefusalCode.DelegationRefused);
    }

    [Fact]
    public void Key_can_override_another_run_and_reject_its_creators_run()
    {
        Given(Requested()).When(Override(OperatorsKey)).Decision().Decision.Outcome.ShouldBe(Outcome.Approved);
        Given(Requested(OwnRun)).When(Override(OperatorsKey, Outcome.Rejected)).Decision().Decision.Outcome.ShouldBe(Outcome.Rejected);
    }

    [Fact]
    public void Approval_of_a_replacement_works_once()
    {
        var replace = Replace(Operator) with { Call = new OperatorCall { ApprovalId = Some.Id } };

        Given(Requested(), Done(replace)).When(replace with { From = Bob.Self }).ThenRefused(RefusalCode.PolicyViolation);
    }

    [Fact]
    public void Override_notifies_later_stages_in_the_app_even_if_the_request_has_no_channels()
    {
        var request = Request(stages: [StageOf(OneOf(Ann.Self)), StageOf(OneOf(Legal)), StageOf(OneOf())]);
        var scenario = Given(Requested(request), Overridden(Outcome.Approved));

        var notifications = NotificationRules.For(scenario.Approval!, scenario.Journal[^1]);

        notifications.Select(sent => sent.Recipient).ShouldBe(["user:ann", "group:legal", InboxRow.Anyone, "user:rita"], ignoreOrder: true);
        notifications.ShouldAllBe(sent => sent.Channels.Contains(ChannelNames.InApp));
    }

    [Fact]
    public void Operators_erasure_commits_an_outbox_message_for_the_log()
    {
        var scenario = Given(Requested(), Cancelled(), Done(Erase(Operator) with { Call = new OperatorCall() }));

        NotificationRules.For(scenario.Approval!, scenario.Journal[^1]).ShouldHaveSingleItem().Recipient.ShouldBe(Notification.Nobody);
    }

    [Fact]
    public void Listed_person_needs_no_role_to_vote_on_an_administration_request() =>
        Given(Requested(Administration)).When(Approve(Bob.In(Security).As(Roles.None))).Decision().Decision.Cause.ShouldBe(Cause.Votes);

    [Fact]
    public void Keys_embed_tokens_and_other_people_cannot_vote_on_an_administration_request() =>
        Given(Requested(Administration))
            .When(Approve(new Caller(Principal.Service("bot"), [Security], Roles.Approver))).ThenRefused(RefusalCode.Forbidden)
            .When(Approve(Ann with { IsUnconfirmed = true })).ThenRefused(RefusalCode.Forbidden)
            .When(Approve(Operator)).ThenRefused(RefusalCode.NotAnApprover)
            .When(Approve(Rita.In(Security))).ThenRefused(RefusalCode.SelfApproval)
            .When(Approve(Stranger)).ThenRefused(RefusalCode.NotFound);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Listed_person_can_vote_in_slack_without_the_role_unless_signed_out(bool isSignedOut)
    {
        var approval = Given(Requested(Administration)).Open();
        var caller = NamedCaller.For(approval, Ann.Self, [], hasLostRole: true, Channel.Slack, isSignedOut: isSignedOut);

        AvailableActions.Of(approval, caller, Start).CanVote.ShouldBe(!isSignedOut);
    }

    [Fact]
    public void Administration_request_must_name_its_approvers() =>
        Given().When(Create(Administration with { Stages = [StageOf(OneOf())] })).ThenRefused(RefusalCode.PolicyViolation);

    private static ApprovalCommand.Replace Replace(Caller by) => new(by, Ann.Self, Dora.Self, "Ann has left");
}
