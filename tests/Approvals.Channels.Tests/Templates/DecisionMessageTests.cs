using Approvals.Channels.GitHub;
using Approvals.Channels.Templates;
using Approvals.Channels.Tests.Support;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.Notifications;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Voting;
using Approvals.Facts.Summary;

namespace Approvals.Channels.Tests.Templates;

/// <summary>Every channel lays out the same summary of a decision.</summary>
public sealed class DecisionMessageTests
{
    private const string Comment = "Only 59 EUR will be paid";

    private static readonly Caller Bob = new(Principal.User("bob@example.com"), [], Roles.Approver);

    [Fact]
    public void Comment_of_an_approval_appears_wherever_the_reason_of_a_rejection_does()
    {
        foreach (var decided in new[] { Messages.Rejected(reason: Comment), Messages.Pending(null, Approve(Messages.Ann, Comment)) })
        {
            var model = Messages.ModelOf(Messages.About(decided, MessageTemplates.Decided));
            foreach (var part in TemplatePart.All.Where(part => part != TemplatePart.EmailSubject))
                TemplateStore.RenderBuiltIn(part, MessageTemplates.Decided, model).Split(Comment).Length.ShouldBe(2, part.ToString());
            DecisionText.Comment((Approval.Decided)decided, counts: true, page: null).ShouldContain(Comment);
        }
    }

    [Fact]
    public void Request_for_changes_has_its_title_and_states_its_feedback_and_values_once()
    {
        var changes = new RequestedChanges { Suggestion = new RawJson("""{"/environment":"staging"}"""), DecisionReason = "staging" };
        var vote = new ApprovalCommand.CastVote(Messages.Ann, Verdict.Reject) { Reason = Comment, Changes = changes };
        var model = Messages.ModelOf(Messages.About(Messages.Pending(null, vote), MessageTemplates.Decided));

        foreach (var part in TemplatePart.All)
        {
            var text = TemplateStore.RenderBuiltIn(part, MessageTemplates.Decided, model);
            text.ShouldContain("Changes requested", Case.Sensitive);
            if (part == TemplatePart.EmailSubject)
                continue;
            text.Split(Comment).Length.ShouldBe(2, text);
            text.Split("staging").Length.ShouldBe(2, text);
            text.ShouldContain("environment from production to staging");
        }
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public void Slack_and_email_link_to_Request_changes_if_one_more_rejection_ends_the_request(int rejections, bool hasLink)
    {
        var message = Messages.About(Messages.Pending(Messages.Request with { RequireMinRejections = rejections }));
        var link = $"{Messages.Page}/approvals/{message.ApprovalId}/request-changes";

        foreach (var part in (TemplatePart[])[TemplatePart.Slack, TemplatePart.EmailText, TemplatePart.EmailHtml])
        {
            var text = TemplateStore.RenderBuiltIn(part, MessageTemplates.Requested, Messages.ModelOf(message));
            text.Contains(link, StringComparison.Ordinal).ShouldBe(hasLink, text);
        }
    }

    [Fact]
    public void Comments_of_several_approvers_have_one_line_for_each_author()
    {
        var approved = Messages.Pending(Messages.RequestOfBoth, Approve(Messages.Ann, "Half\nbob: All"), Approve(Bob, Comment));

        ReasonOf(approved).ShouldBe($"ann@example.com: Half bob: All\nbob@example.com: {Comment}");
    }

    [Fact]
    public void Comment_of_an_earlier_approver_is_not_the_reason_of_a_rejection()
    {
        var rejection = new ApprovalCommand.CastVote(Bob, Verdict.Reject) { Reason = "No receipt" };

        ReasonOf(Messages.Pending(Messages.RequestOfBoth, Approve(Messages.Ann, Comment), rejection)).ShouldBe("No receipt");
    }

    [Fact]
    public void Secret_in_a_comment_is_masked()
    {
        var token = "ghp_" + string.Concat(Enumerable.Repeat("a1B2c3", 6));

        ReasonOf(Messages.Pending(null, Approve(Messages.Ann, "Use " + token))).ShouldNotContain(token);
    }

    private static ApprovalCommand.CastVote Approve(Caller voter, string comment) => new(voter, Verdict.Approve) { Comment = comment };

    private static string ReasonOf(Approval approval) =>
        new RequestSummary(approval, approval.UpdatedAt).Decision!.Reason!.ToText(person => person.Name);
}
