using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Channels.Formatting;
using Approvals.Channels.Templates;
using Approvals.Channels.Templates.Model;
using Approvals.Channels.Tests.Support;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Channels.Tests.Templates;

public sealed class TemplateRenderingTests
{
    private static readonly TemplateStore Store = new(null, TimeProvider.System, NullLogger<TemplateStore>.Instance);

    public static TheoryData<string> Templates => [.. MessageTemplates.All];

    [Theory]
    [MemberData(nameof(Templates))]
    public void Template_rendering_writes_every_message_in_every_part(string template)
    {
        foreach (var part in TemplatePart.All)
        {
            foreach (var sample in Samples.Of(template))
            {
                var text = Store.Render(part, template, sample);
                text.ShouldNotBeNullOrWhiteSpace();
                if (part.Syntax is JsonSyntax)
                    JsonElement.Parse(text).ValueKind.ShouldBe(JsonValueKind.Object);
                if (part.Syntax == Syntax.Line)
                    text.ShouldNotContain("\n");
            }
        }
    }

    [Fact]
    public void Decision_message_says_which_stage_was_skipped()
    {
        var operatorCaller = new Caller(Principal.User("olga"), [], Roles.Operator);
        var overridden = Messages.Pending(null, new ApprovalCommand.Override(operatorCaller, Outcome.Approved, "Outage"));
        var model = Messages.ModelOf(Messages.About(overridden, MessageTemplates.Decided));

        // Subjects and in-app notifications have only one line.
        foreach (var part in TemplatePart.All.Where(part => part.Syntax != Syntax.Line))
        {
            var text = Store.Render(part, MessageTemplates.Decided, model);
            text.ShouldContain("Review approval was skipped because an operator overrode the vote");
            if (part.Syntax is JsonSyntax)
                JsonElement.Parse(text).ValueKind.ShouldBe(JsonValueKind.Object);
        }
    }

    [Theory]
    [MemberData(nameof(Templates))]
    public void Text_of_a_mail_has_short_lines_and_no_template_code(string template)
    {
        var text = Store.Render(TemplatePart.EmailText, template, Messages.ModelOf(Samples.Message(template)));
        text.ShouldNotContain("\n\n\n");
        text.ShouldNotContain("{{");
        // Lines without links have to be short, because some mail clients do not wrap lines.
        text.Split('\n').Where(line => !line.Contains("http", StringComparison.Ordinal)).ShouldAllBe(line => line.Length <= 160);
    }

    [Theory]
    [MemberData(nameof(Templates))]
    public void Text_of_a_mail_ends_with_a_signature_that_mail_programs_recognise(string template) =>
        Store.Render(TemplatePart.EmailText, template, Messages.ModelOf(Samples.Message(template))).ShouldContain("\n-- \nSent to ");

    [Theory]
    [InlineData(true, 2)]
    [InlineData(false, 1)]
    public void Colour_of_a_button_is_that_of_its_cell_too_because_Outlook_ignores_it_on_a_link(bool hasConfirmLinks, int count)
    {
        var message = Messages.About(Messages.Pending());
        var html = Store.Render(TemplatePart.EmailHtml, MessageTemplates.Requested, hasConfirmLinks ? Messages.ModelOf(message) : MessageModel.Of(message, Messages.Links.Approval));
        Regex.Count(html, """<td [^>]*bgcolor="(?<colour>#\w+)"[^>]*><a class="button [^>]*background-color:\k<colour>;""", RegexOptions.ExplicitCapture, Timeout.InfiniteTimeSpan)
            .ShouldBe(count);
    }

    [Fact]
    public void Request_mail_shows_the_requester_the_context_the_deadline_and_the_timeout_action()
    {
        var text = Store.Render(TemplatePart.EmailText, MessageTemplates.Requested, MessageModel.Of(Messages.About(Messages.Pending()), Messages.Links.Approval));
        foreach (var words in new[]
        {
            "Your approval is needed", "Deploy payments 4.7.11 to production", "All checks are green.", "Requested by: ci@example.com", "environment: production", "build: 4711",
            "Deadline: 31 Jan 2026, 10:30 UTC, then rejected", "Review and decide: https://approvals.example.com/approvals/",
        })
            text.ShouldContain(words);
    }

    /// <summary>Each channel has its own template for these facts.</summary>
    [Theory]
    [InlineData("email", "text")]
    [InlineData("email", "html")]
    [InlineData("slack", "json")]
    [InlineData("teams", "json")]
    [InlineData("discord", "json")]
    public void Message_says_which_policy_applies_who_started_the_run_and_what_replaced_it(string channel, string name)
    {
        var part = TemplatePart.All.Single(part => part.Channel == channel && part.Name == name);
        var request = Messages.Request with { Initiator = Principal.User("eva@example.com"), Policy = new PolicyReference("production-deploy", 3) };
        // Discord has backslashes before the signs of Markdown.
        var asked = Store.Render(part, MessageTemplates.Requested, Messages.ModelOf(Messages.About(Messages.Pending(request)))).Replace("\\", "", StringComparison.Ordinal);
        asked.ShouldContain("eva@example.com, according to ci@example.com");
        asked.ShouldContain("production-deploy, version 3");

        var newer = Guid.NewGuid();
        var replaced = Messages.About(Messages.Pending(request, new ApprovalCommand.Supersede(newer)), MessageTemplates.Decided);
        var decided = Store.Render(part, MessageTemplates.Decided, Messages.ModelOf(replaced));
        decided.ShouldContain("because a newer request replaced it");
        if (channel != "discord")
            decided.ShouldContain($"/approvals/{newer}");
    }

    [Fact]
    public void Mail_shows_times_in_the_time_zone_of_its_recipient()
    {
        var message = Messages.About(Messages.Pending()) with { TimeZone = LocalTime.Zone("Europe/Berlin")! };
        Store.Render(TemplatePart.EmailText, MessageTemplates.Requested, Messages.ModelOf(message)).ShouldContain("Deadline: 31 Jan 2026, 11:30 UTC+1, then");
    }

    [Theory]
    [InlineData(0, ", then escalated")]
    [InlineData(1, ", then rejected")]
    public void Request_mail_announces_an_escalation_only_while_a_level_is_left(int taken, string words)
    {
        var request = Messages.Request with { TimeoutAction = TimeoutAction.Escalate, Escalation = [new EscalationLevel(null, [Principal.User("boss@example.com")])] };
        var approval = Messages.Pending(request) with { EscalationLevel = taken };
        Store.Render(TemplatePart.EmailText, MessageTemplates.Requested, Messages.ModelOf(Messages.About(approval))).ShouldContain(words);
    }

    [Theory]
    [InlineData("Thanks.", "ci@example.com commented: \u201cThanks\u201d.")]
    [InlineData("Which ones?", "ci@example.com commented: \u201cWhich ones?\u201d.")]
    [InlineData("Hm...", "ci@example.com commented: \u201cHm...\u201d.")]
    public void Comment_is_quoted_and_ends_with_one_full_stop(string comment, string sentence)
    {
        var commented = Messages.Pending(null, new ApprovalCommand.AddComment(Messages.Requester, comment));
        var text = Store.Render(TemplatePart.EmailText, MessageTemplates.Progress, Messages.ModelOf(Messages.About(commented, MessageTemplates.Progress)));
        text.ShouldContain(sentence + "\n");
    }

    [Fact]
    public void Delegator_reads_that_the_own_delegation_has_ended_if_one_vote_ended_several()
    {
        var (bob, eve, at) = (Principal.User("bob@example.com"), Principal.User("eve@example.com"), new DateTimeOffset(2026, 1, 31, 10, 0, 0, TimeSpan.Zero));
        var approval = Messages.Pending() with
        {
            Delegations =
            [
                new Delegation(Messages.Ann.Self, eve, null, []) { At = at, RevokedAt = at.AddMinutes(1) },
                new Delegation(bob, eve, null, []) { At = at, RevokedAt = at.AddMinutes(1) },
            ],
        };
        var message = Messages.About(approval, MessageTemplates.Progress, recipient: bob.Text) with { Event = NotificationKind.DelegationRevoked };
        Store.Render(TemplatePart.EmailText, MessageTemplates.Progress, Messages.ModelOf(message))
            .ShouldContain("The delegation from bob@example.com to eve@example.com was revoked");
    }

    [Theory]
    [InlineData(NotificationKind.Delegated, "The vote of ann@example.com was delegated to ")]
    [InlineData(NotificationKind.DelegationRevoked, "The delegation from ann@example.com to ")]
    public void Late_message_names_the_delegation_of_its_event_and_not_a_newer_one(NotificationKind kind, string sentence)
    {
        var at = new DateTimeOffset(2026, 1, 31, 10, 0, 0, TimeSpan.Zero);
        var approval = Messages.Pending() with
        {
            Delegations =
            [
                new Delegation(Messages.Ann.Self, Principal.User("eve@example.com"), null, []) { At = at, RevokedAt = at.AddMinutes(1) },
                new Delegation(Messages.Ann.Self, Principal.User("carl@example.com"), null, []) { At = at.AddMinutes(2), RevokedAt = at.AddMinutes(3) },
            ],
        };
        var message = Messages.About(approval, MessageTemplates.Progress, recipient: Messages.Requester.Self.Text) with { Event = kind };
        foreach (var (eventAt, to) in new (DateTimeOffset?, string)[] { (at.AddMinutes(1), "eve@example.com"), (null, "carl@example.com") })
            Store.Render(TemplatePart.EmailText, MessageTemplates.Progress, Messages.ModelOf(message with { EventAt = eventAt })).ShouldContain(sentence + to);
    }

    [Fact]
    public void Decision_mail_shows_the_outcome_the_voter_and_the_reason()
    {
        var text = Store.Render(TemplatePart.EmailText, MessageTemplates.Decided, Messages.ModelOf(Messages.About(Messages.Rejected(), MessageTemplates.Decided)));
        text.ShouldContain("Rejected by ann@example.com, 31 Jan 2026, 09:30 UTC.");
        text.ShouldContain("Not on a Friday.");
        text.ShouldNotContain("Approve:");
    }

    [Fact]
    public void Digest_shows_how_many_messages_it_leaves_out()
    {
        var message = Messages.About(Messages.Pending(), MessageTemplates.Digest);
        foreach (var part in new[] { TemplatePart.EmailText, TemplatePart.EmailHtml, TemplatePart.Slack, TemplatePart.Teams, TemplatePart.Discord })
        {
            string Digest(int count) => Store.Render(part, MessageTemplates.Digest, Messages.ModelOf(message with { Digest = [.. Enumerable.Repeat(message, count)] }));
            Digest(45).ShouldContain("and 5 more", Case.Sensitive, part.ToString());
            Digest(40).ShouldNotContain(" more", Case.Sensitive, part.ToString());
        }
    }

    [Fact]
    public void Only_a_recipient_who_may_vote_is_asked_to_vote()
    {
        var approval = Messages.Pending(Messages.Request with { NotifyUsers = ["boss@example.com"] });
        MessageModel.IsVoteRequest(Messages.About(approval)).ShouldBeTrue();
        MessageModel.IsVoteRequest(Messages.About(approval, recipient: "user:boss@example.com")).ShouldBeFalse();
        MessageModel.IsVoteRequest(Messages.About(approval, recipient: "user:boss@example.com") with { IsVoteRequest = true }).ShouldBeTrue("the boss is a member of a group that is asked");
        MessageModel.IsVoteRequest(Messages.About(approval, MessageTemplates.Escalated, recipient: Messages.Requester.Self.Text)).ShouldBeFalse();
        MessageModel.IsVoteRequest(Messages.About(Messages.Rejected())).ShouldBeFalse();
        var both = new Rule([Messages.Ann.Self, Messages.Requester.Self], 1);
        var own = Messages.Pending(Messages.Request with { Stages = [new Stage("review", [both])], NotifyUsers = ["ci@example.com"] });
        MessageModel.IsVoteRequest(Messages.About(own, recipient: Messages.Requester.Self.Text)).ShouldBeFalse("the request does not allow self-approval");
    }

    [Fact]
    public void Messages_have_no_links_without_a_public_address()
    {
        foreach (var part in TemplatePart.All.Where(part => part.Channel is "email" or "slack"))
        {
            foreach (var template in MessageTemplates.All)
                Store.Render(part, template, MessageModel.Of(Samples.Message(template), _ => null)).ShouldNotContain("href");
        }
    }

    [Fact]
    public void Long_text_is_cut_between_characters_and_ends_with_an_ellipsis()
    {
        TextLimit.Cut("abcdef", 4).ShouldBe("abc…");
        TextLimit.Cut("abc", 3).ShouldBe("abc");
        // The family is one character of eleven UTF-16 code units, which is kept or left out as a whole.
        TextLimit.Cut("ab👨‍👩‍👧‍👦cd", 6).ShouldBe("ab…");
        TextLimit.Cut("<<<<", 9, piece => piece.Length * 4).ShouldBe("<<…");
    }
}
