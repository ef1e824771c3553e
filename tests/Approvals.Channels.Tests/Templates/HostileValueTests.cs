using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Channels.Formatting;
using Approvals.Channels.Templates;
using Approvals.Channels.Tests.Discord;
using Approvals.Channels.Tests.Slack;
using Approvals.Channels.Tests.Support;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.Notifications;
using Approvals.Domain.Reporting;
using Approvals.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Channels.Tests.Templates;

/// <summary>
/// Text that people write cannot change a message: with any value of the corpora, in every place that a requester or an approver can fill, the
/// message has the same structure as with a harmless word.
/// </summary>
[Trait("Tier", "CI")]
public sealed partial class HostileValueTests
{
    private const string Harmless = "word";

    private static readonly TemplateStore Store = new(null, TimeProvider.System, NullLogger<TemplateStore>.Instance);

    public static TheoryData<string, string> Places
    {
        get
        {
            var places = new TheoryData<string, string>();
            foreach (var corpus in new[] { "mentions-and-markup.txt", "template-code.txt", "crlf.txt" })
            {
                foreach (var template in MessageTemplates.All)
                    places.Add(corpus, template);
            }

            return places;
        }
    }

    [MatrixTheory(2, CiCases = 6)]
    [MemberData(nameof(Places))]
    public void No_value_becomes_markup_in_a_mail(string corpus, string template)
    {
        var plain = Tags(Render(TemplatePart.EmailHtml, template, Harmless));
        foreach (var value in Cases(corpus))
        {
            var html = Render(TemplatePart.EmailHtml, template, value);
            // A link in the description adds a row for its target, but no other kind of tag.
            Tags(html).Except(plain, StringComparer.Ordinal).ShouldBeEmpty(value);
            Tags(Render(TemplatePart.EmailHtml, template, value, Harmless)).ShouldBe(plain, value);
            WebUtility.HtmlDecode(html).ShouldContain(SafeText.Lines(value), Case.Sensitive, value);
            Render(TemplatePart.EmailText, template, value).ShouldContain(SafeText.Lines(value).Split('\n')[0].TrimEnd(), Case.Sensitive, value);
        }
    }

    [MatrixTheory(3, CiCases = 6)]
    [MemberData(nameof(Places))]
    public void No_value_becomes_a_mention_a_link_or_a_block_in_Slack(string corpus, string template)
    {
        var plain = Shape(JsonElement.Parse(Render(TemplatePart.Slack, template, Harmless, Harmless)));
        foreach (var value in Cases(corpus))
        {
            // The description is Markdown, so its blocks depend on the value. Here they only have to follow Slack's rules.
            SlackRules.FaultIn(JsonElement.Parse(Render(TemplatePart.Slack, template, value))).ShouldBeNull(value);
            var message = JsonElement.Parse(Render(TemplatePart.Slack, template, value, Harmless));
            Shape(message).ShouldBe(plain, value);
            SlackRules.FaultIn(message).ShouldBeNull(value);
            // Not ShouldAllBe and ShouldContain, because these compile their condition for each value.
            TextsWithMarkup(message).Where(text => text.Contains('<', StringComparison.Ordinal) && !text.StartsWith("Due <!date^", StringComparison.Ordinal))
                .Where(text => text != "As of <!date^1769851800^{date_short_pretty} {time}|31 Jan 2026, 09:30 UTC>").ShouldBeEmpty(value);
            Texts(message).Select(WebUtility.HtmlDecode).Where(text => text!.Contains(SafeText.Lines(value).TrimEnd(), StringComparison.Ordinal)).ShouldNotBeEmpty(value);
        }
    }

    [MatrixTheory(3, CiCases = 6)]
    [MemberData(nameof(Places))]
    public void No_value_becomes_Markdown_in_Teams(string corpus, string template)
    {
        var plain = JsonElement.Parse(Render(TemplatePart.Teams, template, Harmless));
        foreach (var value in Cases(corpus))
        {
            var card = JsonElement.Parse(Render(TemplatePart.Teams, template, value, Harmless));
            Shape(card).ShouldBe(Shape(plain), value);
            MarkdownIn(card).ShouldBe(MarkdownIn(plain), value);
            MarkdownIn(JsonElement.Parse(Render(TemplatePart.Teams, template, value))).ShouldBe(MarkdownIn(plain), value);
        }
    }

    [MatrixTheory(5, CiCases = 6)]
    [MemberData(nameof(Places))]
    public void No_value_becomes_markup_or_a_mention_in_Discord(string corpus, string template)
    {
        var plain = JsonElement.Parse(Render(TemplatePart.Discord, template, Harmless, Harmless));
        foreach (var value in Cases(corpus))
        {
            // The description is Markdown, which MarkdownTests checks.
            var message = JsonElement.Parse(Render(TemplatePart.Discord, template, value, Harmless));
            Shape(message).ShouldBe(Shape(plain), value);
            DiscordRules.FaultInTexts(message).ShouldBeNull(value);
            Texts(message).Select(SignsOutsideCode).ShouldBe(Texts(plain).Select(SignsOutsideCode), value);
            Texts(message).Select(DiscordRules.Unescaped).Where(text => text.Contains(SafeText.Lines(value).TrimEnd(), StringComparison.Ordinal)).ShouldNotBeEmpty(value);
        }
    }

    [MatrixTheory(3, CiCases = 6)]
    [MemberData(nameof(Places))]
    public void No_value_adds_a_line_break_to_a_mail_subject_or_an_in_app_notification(string corpus, string template)
    {
        foreach (var value in Cases(corpus))
        {
            foreach (var part in new[] { TemplatePart.EmailSubject, TemplatePart.InApp })
                Render(part, template, value).Where(c => char.IsControl(c) || c is '\u2028' or '\u2029' or '\u202e').ShouldBeEmpty(value);
        }
    }

    /// <summary>
    /// The values of a corpus without the blank ones. A template leaves a blank value out, which changes the structure but does no harm.
    /// </summary>
    private static IEnumerable<string> Cases(string corpus) =>
        (corpus == "crlf.txt" ? CaseFile.Escaped(corpus) : CaseFile.Lines(corpus)).Where(value => SafeText.Line(value).Length > 0);

    private static string Render(TemplatePart part, string template, string value, string? description = null)
    {
        var request = Messages.Request with
        {
            Title = value,
            Description = description ?? value,
            WorkflowId = value,
            // A value with a line break is shown as an artifact, so the command puts every value through that path.
            Context = new RawJson(JsonSerializer.Serialize(
                new Dictionary<string, string>(StringComparer.Ordinal) { ["fact"] = value.Replace('\n', '\r'), [value] = "fact", ["command"] = value })),
        };
        var approval = template switch
        {
            MessageTemplates.Decided => Messages.Rejected(request, value),
            MessageTemplates.Failed => Messages.Reported(ResultOutcome.Failed, value, request),
            _ => Messages.Pending(request, new ApprovalCommand.AddComment(Messages.Requester, value)),
        };
        var message = Messages.About(approval, template) with { Note = template == MessageTemplates.Undelivered ? value : null };
        if (template == MessageTemplates.Digest)
            message = message with { Digest = [Messages.About(approval), Messages.About(approval, MessageTemplates.Progress)] };
        return Store.Render(part, template, Messages.ModelOf(message));
    }

    /// <summary>Discord reads no markup in a code block, which ends at the first fence.</summary>
    private static string SignsOutsideCode(string text) => text.Split("```") is ["", _, ""] ? "" : DiscordRules.SignsIn(text);

    /// <summary>All tags, without the ids in their links. The tags of the description come from Markdown, which MarkdownTests checks.</summary>
    private static List<string> Tags(string html) => [.. Tag().Matches(Description().Replace(html, "")).Select(tag => Id().Replace(tag.Value, "ID"))];

    /// <summary>The names, types and number of members, without the texts.</summary>
    private static string Shape(JsonElement element) => element.ValueKind switch
    {
        JsonValueKind.Object => "{" + string.Join(',', element.EnumerateObject().Select(member => member.Name + Shape(member.Value))) + "}",
        JsonValueKind.Array => "[" + string.Join(',', element.EnumerateArray().Select(Shape)) + "]",
        _ => element.ValueKind.ToString(),
    };

    private static IEnumerable<string> Texts(JsonElement element) => element.ValueKind switch
    {
        JsonValueKind.Object => element.EnumerateObject().SelectMany(member => Texts(member.Value)),
        JsonValueKind.Array => element.EnumerateArray().SelectMany(Texts),
        JsonValueKind.String => [element.GetString()!],
        _ => [],
    };

    /// <summary>Slack reads no markup in rich text.</summary>
    private static IEnumerable<string> TextsWithMarkup(JsonElement message) => message.GetProperty("blocks").EnumerateArray()
        .Where(block => !block.GetProperty("type").ValueEquals("rich_text")).Append(message.GetProperty("text")).SelectMany(Texts);

    private static List<string> MarkdownIn(JsonElement element) => element.ValueKind switch
    {
        JsonValueKind.Object when element.TryGetProperty("type", out var type) && type.ValueEquals("TextBlock") => [element.GetProperty("text").GetString()!],
        JsonValueKind.Object => [.. element.EnumerateObject().SelectMany(member => MarkdownIn(member.Value))],
        JsonValueKind.Array => [.. element.EnumerateArray().SelectMany(MarkdownIn)],
        _ => [],
    };

    [GeneratedRegex("[0-9a-f]{8}-[0-9a-f-]{27}", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Id();

    /// <summary>The text up to the next end of a div is the whole description, because Markdown never produces a div.</summary>
    [GeneratedRegex("(?<=<div class=\"words description\"[^>]*>).*?(?=</div>)", RegexOptions.Singleline, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Description();

    [GeneratedRegex("<[^>]*>", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Tag();
}
