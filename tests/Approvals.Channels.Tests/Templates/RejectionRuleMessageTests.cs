using Approvals.Channels.Templates;
using Approvals.Channels.Templates.Model;
using Approvals.Channels.Tests.Support;
using Approvals.Domain;
using Approvals.Domain.Conditions;
using Approvals.Domain.Creation;
using Approvals.Domain.Json;
using Approvals.Domain.Notifications;
using Approvals.Domain.Requests;

namespace Approvals.Channels.Tests.Templates;

public sealed class RejectionRuleMessageTests
{
    private const string Reason = "Tests must pass";

    private static readonly TemplatePart[] Bodies =
        [TemplatePart.EmailText, TemplatePart.EmailHtml, TemplatePart.Slack, TemplatePart.Teams, TemplatePart.Discord];

    [Theory]
    [InlineData(MessageTemplates.Requested)]
    [InlineData(MessageTemplates.Reminder)]
    [InlineData(MessageTemplates.Escalated)]
    public void Every_channel_shows_an_unchecked_rule_even_if_other_values_do_not_fit(string template)
    {
        var message = Messages.About(Created("\"false\""), template);

        foreach (var part in Bodies)
        {
            var text = Render(part, message);
            text.ShouldContain("Rejection rule not checked", customMessage: part.Channel);
            text.ShouldContain(Reason, customMessage: part.Channel);
        }
    }

    [Fact]
    public void Digest_warns_about_an_unchecked_rule()
    {
        var item = Messages.About(Created("\"false\""));
        var digest = item with { Template = MessageTemplates.Digest, Digest = [item, item] };

        foreach (var part in Bodies)
            Render(part, digest).ShouldContain("1 rejection rule not checked", customMessage: part.Channel);
    }

    [Fact]
    public void Every_channel_gives_the_reason_of_an_automatic_rejection()
    {
        var message = Messages.About(Created("false"), MessageTemplates.Decided);

        foreach (var part in Bodies.Append(TemplatePart.InApp))
            Render(part, message).ShouldContain(Reason, customMessage: part.Channel);
    }

    private static string Render(TemplatePart part, OutgoingMessage message) => TemplateStore.RenderBuiltIn(
        part, message.Template, MessageModel.Of(message, Messages.Links.Approval, limit: ArtifactLimit.For(part.Channel)));

    private static Approval Created(string testsPassed)
    {
        var others = string.Join(',', Enumerable.Range(0, 400).Select(number => $"\"key{number}\":{number}"));
        var draft = new CreateApprovalRequest
        {
            Title = "Deploy",
            Approvers = [Messages.Ann.Self.Text],
            Context = new RawJson($$"""{"testsPassed":{{testsPassed}},{{others}}}"""),
            Highlights = [.. Enumerable.Range(0, 8).Select(number => new HighlightSpec { Path = $"/key{number}" })],
            AutoReject = [new AutoRejectSpec(new Condition { Path = "/testsPassed", Op = "eq", Value = new RawJson("false") }, Reason)],
        };
        return Messages.Pending(CreateRequestValidator.Validate(draft, Messages.Requester.Self, new RequestDefaults()).Request!);
    }
}
