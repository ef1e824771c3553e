using System.Text.Json;
using Approvals.Channels.Templates;
using Approvals.Channels.Tests.Slack;
using Approvals.Channels.Tests.Support;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Facts.Notices;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Channels.Tests.Templates;

/// <summary>The statements and links that all channels share.</summary>
public sealed class MessageWordingTests
{
    private const string Run = "https://ci.example.org/runs/7";

    private static readonly TemplateStore Store = new(null, TimeProvider.System, NullLogger<TemplateStore>.Instance);
    private static readonly TemplatePart[] Bodies = [.. TemplatePart.All.Where(part => part.Syntax != Syntax.Line)];
    private static readonly ApprovalCommand AnnApproves = new ApprovalCommand.CastVote(Messages.Ann, Verdict.Approve);

    [Theory]
    [InlineData(MessageTemplates.Requested)]
    [InlineData(MessageTemplates.Reminder)]
    [InlineData(MessageTemplates.Escalated)]
    [InlineData(MessageTemplates.Progress)]
    [InlineData(MessageTemplates.Undelivered)]
    [InlineData(MessageTemplates.Digest)]
    public void Pending_request_has_one_line_of_progress(string template)
    {
        const string line = "1 of 2: ann@example.com approved. Waiting for bob@example.com. The next approval is final.";
        var message = About(Messages.ApprovedByAnn(), template);

        foreach (var part in template == MessageTemplates.Digest ? Bodies : [.. Bodies, TemplatePart.InApp])
            Render(part, message).Split(line).Length.ShouldBe(2, Render(part, message));
    }

    [Fact]
    public void Approval_that_only_completes_a_stage_is_not_called_final()
    {
        var request = Messages.Request with { Stages = [new Stage(null, [new Rule([], 1)]), .. Messages.Request.Stages] };
        var message = Messages.About(Messages.Pending(request));

        Messages.ModelOf(message).ProgressLine.ShouldBe("Stage 1 of 2: 0 of 1 approval. Waiting for any approver.");
        foreach (var part in Bodies)
            Render(part, message).ShouldNotContain("stage 1", Case.Sensitive);
    }

    [Fact]
    public void Every_message_about_one_request_links_to_its_run()
    {
        var approval = Messages.Rejected(Messages.Request with { Link = Run });

        foreach (var template in MessageTemplates.All.Where(template => template != MessageTemplates.Digest))
        {
            foreach (var text in Bodies.Select(part => Render(part, About(approval, template))))
            {
                text.ShouldContain(Run);
                text.ShouldContain("View on ci.example.org");
            }
        }
    }

    [Fact]
    public void Link_with_a_secret_is_left_out()
    {
        var approval = Messages.Pending(Messages.Request with { Link = Run + "?token=ghp_" + "A1b2C3d4E5f6G7h8I9j0K1l2M3n4O5p6Q7r8" });

        foreach (var part in Bodies)
            Render(part, Messages.About(approval)).ShouldNotContain(Run);
    }

    [Fact]
    public void Recipient_who_cannot_open_the_request_gets_no_link_to_it()
    {
        foreach (var template in MessageTemplates.All)
        {
            foreach (var part in Bodies)
                Render(part, About(Messages.Rejected(), template, canOpen: false)).ShouldNotContain(Messages.Page);
        }
    }

    [Fact]
    public void Approval_is_stated_once_and_without_a_claim_about_the_start()
    {
        var message = About(Messages.Pending(null, AnnApproves), MessageTemplates.Decided);

        foreach (var text in Bodies.Select(part => Render(part, message)))
        {
            text.ShouldNotContain("No start");
            text.ShouldNotContain("1 of 1");
        }
    }

    [Fact]
    public void Cancellation_by_the_server_is_called_automatic_and_shows_the_approvals_so_far()
    {
        var cancel = new ApprovalCommand.Cancel(new Caller(ServerNames.Server, [], Roles.Operator), "The requester has left.");
        var message = About(Messages.Pending(Messages.RequestOfBoth, AnnApproves, cancel), MessageTemplates.Decided);

        foreach (var text in Bodies.Select(part => Render(part, message)))
        {
            text.ShouldContain("automatically");
            text.ShouldContain("1 of 2: ann@example.com approved.");
            text.ShouldNotContain("approvals-server");
        }
    }

    [Fact]
    public void Description_keeps_its_line_breaks_in_HTML() =>
        Render(TemplatePart.EmailHtml, Messages.About(Messages.Pending())).ShouldContain("All checks are green.<br />");

    [Fact]
    public void Slack_card_has_no_confirmation_and_fits_with_the_longest_names_and_comments()
    {
        var people = Enumerable.Range(0, 20).Select(number => Principal.User($"{new string('a', 150)}{number}@example.com")).ToList();
        var request = Messages.Request with { Link = Run + "?a=1&b=2", Stages = [new Stage(null, [new Rule(people, 11)])] };
        var votes = people.Take(10).Select(person => new ApprovalCommand.CastVote(new Caller(person, [], Roles.Approver), Verdict.Approve));
        var message = Messages.About(Messages.Pending(request, [.. votes])) with { Notices = [new RequestNotice(new string('&', 4000))] };

        var card = Render(TemplatePart.Slack, message);

        card.ShouldContain("The next approval is final.");
        card.ShouldContain(request.Link);
        card.ShouldNotContain("\"confirm\"");
    }

    private static OutgoingMessage About(Approval approval, string template, bool canOpen = true) => Messages.About(approval, template) with
    {
        CanOpen = canOpen,
        Digest = template == MessageTemplates.Digest ? [Messages.About(approval) with { CanOpen = canOpen }] : [],
    };

    /// <summary>Checks Slack's limits, and removes the backslashes of Discord's Markdown.</summary>
    private static string Render(TemplatePart part, OutgoingMessage message)
    {
        var text = Store.Render(part, message.Template, Messages.ModelOf(message));
        if (part == TemplatePart.Slack)
            SlackRules.FaultIn(JsonElement.Parse(text)).ShouldBeNull();
        return text.Replace("\\", "", StringComparison.Ordinal);
    }
}
