using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Voting;

public sealed class VoteTests
{
    /// <summary>Reasons of rejections and comments of approvals, each with the error that its author is told.</summary>
    public static TheoryData<string?, bool, string?> Remarks => new()
    {
        { "Not today", true, null },
        { null, true, "A reason is required to reject a request." },
        { " \u200b", true, "A reason is required to reject a request." },
        { new string('x', 4000), true, null },
        { new string('x', 4001), true, "Must be at most 4000 characters long." },
        { null, false, null },
        { "Looks fine", false, null },
        { "Looks\u0007 fine", false, "Must not contain control characters." },
    };

    [Fact]
    public void Last_vote_of_the_quorum_decides() =>
        Given(Requested(quorum: 2), Approved(Ann)).When(Approve(Bob)).Then(VoteCast(Bob), Decided(Outcome.Approved));

    [Fact]
    public void Vote_below_the_quorum_does_not_decide() =>
        Given(Requested(quorum: 2)).When(Approve(Ann)).Then(VoteCast(Ann));

    [Fact]
    public void Vote_on_a_missing_approval_is_not_found() => Given().When(Approve(Ann)).ThenRefused(RefusalCode.NotFound);

    [Fact]
    public void Vote_by_a_user_who_may_not_read_the_approval_is_not_found() => Given(Requested()).When(Approve(Dora)).ThenRefused(RefusalCode.NotFound);

    [Fact]
    public void Vote_by_an_auditor_who_is_not_a_named_approver_is_refused() =>
        Given(Requested()).When(Approve(Dora.As(Roles.Approver | Roles.Auditor))).ThenRefused(RefusalCode.NotAnApprover);

    [Theory]
    [InlineData(Roles.Operator)]
    [InlineData(Roles.Auditor)]
    [InlineData(Roles.Operator | Roles.Auditor | Roles.Requester)]
    public void Vote_without_the_role_approver_is_forbidden(Roles roles) =>
        Given(Requested()).When(Approve(Ann.As(roles))).ThenRefused(RefusalCode.Forbidden);

    [Fact]
    public void Self_approval_is_the_reported_reason_even_if_the_requester_is_not_a_named_approver() =>
        Given(Requested()).When(Approve(Rita)).ThenRefused(RefusalCode.SelfApproval);

    [Fact]
    public void Rejection_by_the_requester_is_refused() => Given(Requested()).When(Reject(Rita)).ThenRefused(RefusalCode.SelfApproval);

    [Fact]
    public void Self_approval_through_a_group_is_refused() =>
        Given(Requested(Request(from: [Security]))).When(Approve(Rita.In(Security))).ThenRefused(RefusalCode.SelfApproval);

    [Fact]
    public void Self_approval_where_anyone_may_vote_is_refused() =>
        Given(Requested(Request(from: []))).When(Approve(Rita)).ThenRefused(RefusalCode.SelfApproval);

    [Fact]
    public void Self_approval_is_accepted_if_the_policy_allows_it() =>
        Given(Requested(Request(from: [Rita.Self]) with { AllowSelfApproval = true }))
            .When(Approve(Rita)).Then(VoteCast(Rita), Decided(Outcome.Approved));

    [Fact]
    public void Vote_by_every_approver_is_accepted_if_nobody_is_named() =>
        Given(Requested(Request(from: []))).When(Approve(Dora)).Then(VoteCast(Dora), Decided(Outcome.Approved));

    [Fact]
    public void Repeated_vote_changes_nothing() =>
        Given(Requested(quorum: 2), Approved(Ann)).When(Approve(Ann, "again")).ThenUnchanged()
            .ThenState(approval => approval.Votes.Single().Comment.ShouldBeNull());

    [Fact]
    public void Repeated_vote_after_the_decision_changes_nothing() =>
        Given(Requested(), Approved(Ann)).When(Approve(Ann)).ThenUnchanged();

    [Fact]
    public void Repeated_vote_with_a_stale_version_changes_nothing() =>
        Given(Requested(quorum: 2), Approved(Ann)).When(Approve(Ann) with { IfMatch = [99], Revision = 99 }).ThenUnchanged();

    [Fact]
    public void Repeated_vote_after_leaving_the_group_changes_nothing() =>
        Given(Requested(Request(quorum: 2, from: [Security])), Approved(Ann.In(Security))).When(Approve(Ann)).ThenUnchanged();

    [Fact]
    public void Vote_with_another_verdict_needs_a_retraction_first() =>
        Given(Requested(quorum: 2), Approved(Ann)).When(Reject(Ann)).ThenRefused(RefusalCode.AlreadyVoted);

    [Fact]
    public void Vote_reports_a_stale_version_before_the_decision() =>
        Given(Requested(), Approved(Ann)).When(Approve(Bob) with { IfMatch = [1] }).ThenRefused(RefusalCode.VersionMismatch);

    [Fact]
    public void Vote_reports_the_decision_before_an_earlier_vote() =>
        Given(Requested(quorum: 2), Approved(Ann), Rejected(Bob)).When(Reject(Ann)).ThenRefused(RefusalCode.AlreadyDecided);

    [Fact]
    public void Vote_with_the_current_version_among_several_is_accepted() =>
        Given(Requested(quorum: 2), Approved(Ann)).When(Approve(Bob) with { IfMatch = [1, 2] }).Then(VoteCast(Bob), Decided(Outcome.Approved));

    [Fact]
    public void Vote_with_an_empty_list_of_versions_is_refused() =>
        Given(Requested()).When(Approve(Ann) with { IfMatch = [] }).ThenRefused(RefusalCode.VersionMismatch);

    [Fact]
    public void Vote_reports_a_missing_right_before_a_stale_version() =>
        Given(Requested()).When(Approve(Rita) with { IfMatch = [99] }).ThenRefused(RefusalCode.SelfApproval);

    [Fact]
    public void Vote_with_the_same_revision_is_accepted_after_another_vote() =>
        Given(Requested(quorum: 2), Approved(Ann)).When(Approve(Bob) with { Revision = 1 }).Then(VoteCast(Bob), Decided(Outcome.Approved));

    [Fact]
    public void Vote_with_another_revision_is_refused() =>
        Given(Requested(quorum: 2)).When(Approve(Bob) with { Revision = 2 }).ThenRefused(RefusalCode.VersionMismatch);

    [Fact]
    public void Vote_after_the_decision_is_refused() =>
        Given(Requested(), Approved(Ann)).When(Approve(Bob)).ThenRefused(RefusalCode.AlreadyDecided)
            .ThenResult(result => result.Refusal!.Detail.ShouldBe("The approval was approved at 2026-01-31T09:30:00.000Z."));

    [Theory]
    [InlineData(null)]
    [InlineData("  ")]
    public void Vote_without_a_required_comment_is_refused(string? comment) =>
        Given(Requested(Request() with { RequireComment = true })).When(Approve(Ann, comment)).ThenRefused(RefusalCode.CommentRequired);

    [Fact]
    public void Reason_of_a_rejection_counts_as_the_required_comment() =>
        Given(Requested(Request() with { RequireComment = true })).When(Reject(Ann)).Then(VoteCast(Ann), Decided(Outcome.Rejected));

    [Fact]
    public void Vote_with_a_required_comment_is_accepted() =>
        Given(Requested(Request() with { RequireComment = true })).When(Approve(Ann, "Seen")).Then(VoteCast(Ann), Decided(Outcome.Approved));

    [Theory]
    [MemberData(nameof(Remarks))]
    public void Error_in_the_reason_or_comment_of_a_vote_is_a_sentence_for_its_author(string? text, bool isRejection, string? error) =>
        TextRules.ErrorInRemark(text, isRejection).ShouldBe(error);

    [Fact]
    public void Vote_records_comment_channel_address_and_time()
    {
        var slack = Ann with { Channel = Channel.Slack, Address = "192.0.2.7" };
        var scenario = Given(Requested(quorum: 2)).When(Approve(slack, "Seen")).Then(VoteCast(Ann));
        scenario.Journal[^1].Address.ShouldBe("192.0.2.7");
        scenario.Journal[^1].Channel.ShouldBe(Channel.Slack);
        var vote = scenario.Approval!.Votes.Single();
        vote.ShouldSatisfyAllConditions(
            () => vote.Comment.ShouldBe("Seen"), () => vote.Channel.ShouldBe(Channel.Slack), () => vote.At.ShouldBe(Start),
            () => vote.Principals.ShouldBe([Ann.Self]), () => vote.Stage.ShouldBe(0), () => vote.Delegators.ShouldBeEmpty());
    }

    [Fact]
    public void Decision_names_the_voters_and_has_the_reason_of_the_deciding_vote()
    {
        var decision = Given(Requested(quorum: 2), Done(Approve(Bob, inputs: "{}"))).When(Approve(Ann) with { Reason = "Tested" }).Decision().Decision;
        decision.By.ShouldBe([Bob.Self, Ann.Self]);
        decision.Reason.ShouldBe("Tested");
        decision.Inputs.ShouldBeNull();
        decision.At.ShouldBe(Start);
    }
}
