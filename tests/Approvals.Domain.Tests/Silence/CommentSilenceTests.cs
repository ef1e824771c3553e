using Approvals.Domain.Requests;
using Approvals.Domain.Silence;
using static Approvals.Domain.Tests.Silence.SilenceSteps;

namespace Approvals.Domain.Tests.Silence;

/// <summary>Whose comments prevent an approval by timeout, and for how long.</summary>
public sealed class CommentSilenceTests
{
    private static readonly ApprovalRequest AskAnn = Consent(StageOf(OneOf(Ann.Self)));
    private static readonly ApprovalRequest AskBoth = Consent(StageOf(TwoOf(Ann.Self, Bob.Self)));
    private static readonly ApprovalRequest AnnThenBob = Consent(StageOf(OneOf(Ann.Self)), StageOf(OneOf(Bob.Self)));

    [Fact]
    public void Question_of_the_only_approver_prevents_the_approval()
    {
        var scenario = Given(Requested(AskAnn), Done(Comment(Ann, "Do not run until you answer"), Comment(Rita, "It is safe")));
        ShouldTimeOutWith(scenario, SilenceObstacle.Comment);
        scenario.Decision().Decision.Reason
            .ShouldBe("The timeout did not approve this request, because an approver has commented without approving.");
    }

    [Fact]
    public void Comments_of_people_who_cannot_vote_change_nothing()
    {
        var request = Consent(StageOf(OneOf(Ann.Self, Rita.Self)));
        ShouldTimeOutWith(Given(Requested(request), Done(Comment(Rita), Comment(Operator))), null);
    }

    [Fact]
    public void Approval_by_the_author_lets_silence_pass() =>
        ShouldTimeOutWith(Given(Requested(AskBoth), Done(Comment(Ann)), Approved(Ann), Done(Comment(Ann))), null);

    [Fact]
    public void Approval_by_another_person_does_not_let_silence_pass() =>
        ShouldTimeOutWith(Given(Requested(AskBoth), Done(Comment(Ann)), Approved(Bob)), SilenceObstacle.Comment);

    [Fact]
    public void Comment_counts_after_its_author_retracts_an_approval() =>
        ShouldTimeOutWith(Given(Requested(AskBoth), Approved(Ann), Done(Comment(Ann)), Retracted(Ann)), SilenceObstacle.Comment);

    [Fact]
    public void Comment_of_a_later_approver_stops_the_open_stage() =>
        ShouldTimeOutWith(Given(Requested(AnnThenBob), Done(Comment(Bob))), SilenceObstacle.Comment);

    [Fact]
    public void Comment_of_an_approver_whose_stage_has_closed_changes_nothing() =>
        ShouldTimeOutWith(TimeOut(Given(Requested(AnnThenBob))).When(Comment(Ann)), null);

    [Fact]
    public void Delegation_after_a_comment_does_not_let_silence_pass() =>
        ShouldTimeOutWith(Given(Requested(AskAnn), Done(Comment(Ann)), DelegatedTo(Ann, Bob)), SilenceObstacle.Comment);

    [Fact]
    public void Votes_still_approve() =>
        Given(Requested(Consent(StageOf(OneOf(Ann.Self, Bob.Self)))), Done(Comment(Ann)), Approved(Bob))
            .Decision().Decision.Outcome.ShouldBe(Outcome.Approved);

    [Fact]
    public void Comment_that_an_older_version_stored_counts_unless_the_requester_wrote_it()
    {
        var approval = Given(Requested(AskAnn), Done(Comment(Ann), Comment(Operator), Comment(Rita))).Open();
        approval.Comments.Select(comment => SilenceRule.BreaksSilence(approval, comment with { CouldVote = null }))
            .ShouldBe([true, true, false]);
    }
}
