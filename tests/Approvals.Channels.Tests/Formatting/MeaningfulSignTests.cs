using System.Text.Json;
using Approvals.Channels.Discord;
using Approvals.Channels.Formatting;
using Approvals.Channels.Templates;
using Approvals.Channels.Tests.Discord;
using Approvals.Channels.Tests.Support;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Channels.Tests.Formatting;

/// <summary>Signs that are part of the content reach the reader in every channel, and ordinary emphasis is still formatted.</summary>
public sealed class MeaningfulSignTests
{
    private const int Most = 1200;

    private static readonly TemplateStore Store = new(null, TimeProvider.System, NullLogger<TemplateStore>.Instance);

    private static readonly Emphasis[] Emphases =
    [
        new("**", "strong", "bold", "weight"),
        new("*", "em", "italic", "italic"),
        new("~~", "del", "strike", "strikethrough"),
    ];

    private static readonly (string Before, string Inside, string After)[] Sentences =
    [
        ("Do ", "not", " restart"), ("This is ", "very urgent", "."), ("(", "2 hosts", ")"), ("Say \"", "yes", "\", please"),
        ("", "Note:", " none"),
        ("Pay ", "3*40 EUR", " today"), ("Keep ", "max_age", ", please"), ("Это ", "важно", "!"),
        ("これは", "重要", "です"), ("これは", "「本番」", "です"), ("", "注意。", "再起動します"), ("请", "不要", "重启"), ("请重启", "Redis", "服务"),
        ("", "배포(운영)", "를 승인"),
    ];

    [Theory]
    [InlineData("Downtime 5~10 min on 2~3 hosts")]
    [InlineData("env==prod and region==eu")]
    [InlineData("Refund 3*40 EUR and 2*15 EUR")]
    [InlineData("keep __init__.py")]
    [InlineData("Delete src/*/x/*.cs if a*b*c")]
    [InlineData(@"Delete C:\Program Files\_old")]
    [InlineData(">=2.1 is required")]
    [InlineData("* * * * * backup")]
    [InlineData("* * * * *")]
    [InlineData("[WIP]: retries")]
    [InlineData("See [the guide](docs/guide.md) and ![it](a.png)")]
    [InlineData("+ 5 EUR")]
    [InlineData("0. Back up")]
    public void Text_is_shown_as_written(string text) => ShouldBeShown(text);

    [Fact]
    [Trait("Tier", "CI")]
    public void Generated_descriptions_are_shown_as_written() =>
        Rounds.Each(Rounds.Of(300), seed => ShouldBeShown(SignedText.Line(new Random(seed))));

    [Fact]
    [Trait("Tier", "CI")]
    public void Generated_comments_are_shown_as_written() => Rounds.Each(Rounds.Of(100), seed =>
    {
        var text = SignedText.Line(new Random(seed));
        var approval = Messages.Pending(Messages.Request, new ApprovalCommand.AddComment(Messages.Requester, text));
        var message = Messages.About(approval, MessageTemplates.Progress);
        string Render(TemplatePart part) => Store.Render(part, MessageTemplates.Progress, Messages.ModelOf(message));

        ShouldBeInMessages(text, Render);
        Render(TemplatePart.InApp).ShouldContain(text, Case.Sensitive);
    });

    [Fact]
    [Trait("Tier", "CI")]
    public void Generated_emphasis_is_formatted_between_signs_that_stay() => Rounds.Each(Rounds.Of(200), seed =>
    {
        var random = new Random(seed);
        var (before, inside, after) = Sentences[random.Next(Sentences.Length)];
        var emphasis = Emphases[random.Next(Emphases.Length)];
        (before, after) = ($"{SignedText.Line(random)}\n{before}", $"{after} {SignedText.Line(random)}");
        var text = before + emphasis.Marks + inside + emphasis.Marks + after;
        var element = $"<{emphasis.Tag}>{inside}</{emphasis.Tag}>";
        var plain = emphasis.Tag == "del" ? $"[deleted: {inside}]" : inside;

        var page = Markdown.Fold(text, 25).Start;
        page.ShouldContain(element, Case.Sensitive, text);
        HtmlText.Of(page).TrimEnd().ShouldBe(before + inside + after);
        Requested(TemplatePart.EmailHtml, text).ShouldContain(element, Case.Sensitive, text);
        Requested(TemplatePart.EmailText, text).ShouldContain(before.Split('\n')[1] + plain + after, Case.Sensitive);
        var slack = RunsIn(Requested(TemplatePart.Slack, text), "text").Single(run => TextOf(run) == inside);
        slack.GetProperty("style").GetProperty(emphasis.Slack).GetBoolean().ShouldBeTrue(text);
        var teams = RunsIn(Requested(TemplatePart.Teams, text), "TextRun").Single(run => TextOf(run) == inside);
        teams.TryGetProperty(emphasis.Teams, out _).ShouldBeTrue(text);
        var discord = DiscordDescription(Requested(TemplatePart.Discord, text));
        DiscordRules.SignsIn(discord).ShouldBe(emphasis.Marks + emphasis.Marks, text);
        DiscordRules.Unescaped(discord).ShouldBe(text);
    });

    [Theory]
    [InlineData("_one_ __two words__ ***three***", "<em>one</em> <strong>two words</strong> <em><strong>three</strong></em>")]
    [InlineData("**.NET** non-**stop** **Ann**'s", "<strong>.NET</strong> non-<strong>stop</strong> <strong>Ann</strong>'s")]
    [InlineData("Redis**必须**restart", "Redis<strong>必须</strong>restart")]
    [InlineData("[**notes**](https://example.com)", "<strong>notes</strong></a>")]
    [InlineData("|a|\n|-|\n|**b\\|c**|", "<td><strong>b|c</strong></td>")]
    public void Ordinary_emphasis_is_formatted(string markdown, string html) =>
        Markdown.ToHtml(markdown, Most).ShouldContain(html, Case.Sensitive);

    [Theory]
    [InlineData("3. three\n7. seven", "3. three\n\n7. seven")]
    [InlineData("- timeout: 5\n+ timeout: 50", "- timeout: 5\n\n+ timeout: 50")]
    [InlineData("42.", "42.")]
    public void List_marks_that_a_receiver_would_replace_become_text(string markdown, string text)
    {
        Markdown.ToHtml(markdown, Most).ShouldNotContain("<li");
        Markdown.ToText(markdown, Most).TrimEnd().ShouldBe(text);
        Markdown.ToBlocks(markdown, Most).ShouldAllBe(block => block.Kind == FormattedKind.Paragraph);
        DiscordRules.SignsIn(DiscordMarkdown.From(markdown, Most)).ShouldBeEmpty();
    }

    [Theory]
    [InlineData("- [x] set cells[x] and cells[ ]", "\u2611 set cells[x] and cells[ ]")]
    [InlineData(@"\*not italic\* \_\_init\_\_.py \[x\]", "*not italic* __init__.py [x]")]
    [InlineData("make \\\nall", "make \\\nall")]
    [InlineData("Fixed in [1].\n\n[1]: https://example.com/1\n[2]: https://example.com/2", "Fixed in [1].\n[2]: https://example.com/2")]
    public void Only_markup_is_removed(string markdown, string text) => HtmlText.Of(Markdown.ToHtml(markdown, Most)).Trim().ShouldBe(text);

    [Fact]
    public void Quoted_reason_of_an_agent_loses_exactly_its_escapes() => Rounds.Each(Rounds.Of(300), seed =>
    {
        var reason = SignedText.Line(new Random(seed));
        var escaped = string.Concat(
            reason.Select(sign => sign is > ' ' and <= '~' && !char.IsLetterOrDigit(sign) ? $"\\{sign}" : $"{sign}"));
        Markdown.ToText($"> {escaped}\n>", Most).ShouldBe($"> {reason}");
    });

    private static void ShouldBeShown(string text)
    {
        // The request page and the embedded card both use Fold, for descriptions and for comments.
        HtmlText.Of(Markdown.Fold(text, 25).Start).TrimEnd().ShouldBe(text);
        ShouldBeInMessages(text, part => Requested(part, text));
    }

    private static void ShouldBeInMessages(string text, Func<TemplatePart, string> render)
    {
        HtmlText.Of(render(TemplatePart.EmailHtml)).ShouldContain(text, Case.Sensitive);
        render(TemplatePart.EmailText).ShouldContain(text, Case.Sensitive);
        // Slack and Teams read no markup in these two types of element.
        string.Concat(RunsIn(render(TemplatePart.Slack), "text").Select(TextOf)).ShouldContain(text, Case.Sensitive);
        string.Concat(RunsIn(render(TemplatePart.Teams), "TextRun").Select(TextOf)).ShouldContain(text, Case.Sensitive);
        var discord = DiscordDescription(render(TemplatePart.Discord));
        DiscordRules.SignsIn(discord).ShouldBeEmpty(discord);
        DiscordRules.Unescaped(discord).ShouldContain(text, Case.Sensitive);
    }

    private static string Requested(TemplatePart part, string description)
    {
        var approval = Messages.Pending(Messages.Request with { Description = description });
        return Store.Render(part, MessageTemplates.Requested, Messages.ModelOf(Messages.About(approval)));
    }

    private static string DiscordDescription(string json) =>
        JsonElement.Parse(json).GetProperty("embeds")[0].GetProperty("description").GetString()!;

    private static string? TextOf(JsonElement run) => run.GetProperty("text").GetString();

    private static IEnumerable<JsonElement> RunsIn(string json, string type) => RunsIn(JsonElement.Parse(json), type);

    private static IEnumerable<JsonElement> RunsIn(JsonElement element, string type) => element.ValueKind switch
    {
        JsonValueKind.Object when element.TryGetProperty("type", out var found) && found.ValueEquals(type) => [element],
        JsonValueKind.Object => element.EnumerateObject().SelectMany(member => RunsIn(member.Value, type)),
        JsonValueKind.Array => element.EnumerateArray().SelectMany(item => RunsIn(item, type)),
        _ => [],
    };

    /// <summary>The marks of an emphasis, and its name in each format.</summary>
    private sealed record Emphasis(string Marks, string Tag, string Slack, string Teams);
}
