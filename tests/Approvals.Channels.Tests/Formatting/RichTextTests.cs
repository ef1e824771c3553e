using System.Text.Json;
using Approvals.Channels.Formatting;
using Approvals.Channels.Slack;
using Approvals.Channels.Teams;
using Approvals.Channels.Tests.Support;

namespace Approvals.Channels.Tests.Formatting;

/// <summary>Descriptions for Slack and Teams, which receive the formatting separately from the text.</summary>
public sealed class RichTextTests
{
    private const int Most = 900;

    [Theory]
    [InlineData("**Deploy** _it_ ~~now~~ `4.7`", """[{"type":"rich_text_section","elements":[{"type":"text","text":"Deploy","style":{"bold":true}},{"type":"text","text":" "},{"type":"text","text":"it","style":{"italic":true}},{"type":"text","text":" "},{"type":"text","text":"now","style":{"strike":true}},{"type":"text","text":" "},{"type":"text","text":"4.7","style":{"code":true}}]}]""")]
    [InlineData("# Risk\n\n2*3*4 :tada:", """[{"type":"rich_text_section","elements":[{"type":"text","text":"Risk","style":{"bold":true}},{"type":"text","text":"\n\n"},{"type":"text","text":"2*3*4 :tada:"}]}]""")]
    [InlineData("- one\n- two\n  - three", """[{"type":"rich_text_list","style":"bullet","indent":0,"elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"one"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"two"}]}]},{"type":"rich_text_list","style":"bullet","indent":1,"elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"three"}]}]}]""")]
    [InlineData("3. three\n4. four", """[{"type":"rich_text_list","style":"ordered","indent":0,"offset":2,"elements":[{"type":"rich_text_section","elements":[{"type":"text","text":"three"}]},{"type":"rich_text_section","elements":[{"type":"text","text":"four"}]}]}]""")]
    [InlineData("> 1. quoted\n\n```\na < b\n```", """[{"type":"rich_text_quote","elements":[{"type":"text","text":"1. "},{"type":"text","text":"quoted"}]},{"type":"rich_text_preformatted","elements":[{"type":"text","text":"a < b"}]}]""")]
    [InlineData("[notes](https://example.com/x) [me](mailto:ann@example.com)", """[{"type":"rich_text_section","elements":[{"type":"link","url":"https://example.com/x","text":"notes"},{"type":"text","text":" me (ann@example.com)"}]}]""")]
    [InlineData("[x]: https://example.com", """[{"type":"rich_text_section","elements":[{"type":"text","text":"[x]: https://example.com"}]}]""")]
    public void Slack_rich_text_keeps_the_formatting(string markdown, string elements) =>
        Same(JsonElement.Parse(SlackRichText.Of(Markdown.ToBlocks(markdown, Most))).GetProperty("elements"), elements);

    [Theory]
    [InlineData("**Deploy** [it](https://example.com/x)", """[{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"Deploy","weight":"Bolder"},{"type":"TextRun","text":" "},{"type":"TextRun","text":"it","selectAction":{"type":"Action.OpenUrl","url":"https://example.com/x"}}]}]""")]
    [InlineData("One:\n- two\n  1. three", """[{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"One:"}]},{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"\u2022 "},{"type":"TextRun","text":"two"}],"spacing":"None"},{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"1. "},{"type":"TextRun","text":"three"}],"spacing":"None"}]""")]
    [InlineData("> quoted\n\n    code", """[{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"> "},{"type":"TextRun","text":"quoted"}]},{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"code","fontType":"Monospace"}]}]""")]
    public void Teams_rich_text_keeps_the_formatting(string markdown, string elements) =>
        Same(JsonElement.Parse($"[{TeamsRichText.Of(markdown, Most)}]"), elements);

    [Theory]
    [InlineData("&amp;")]
    [InlineData("<https://example.com/a/long/address> ")]
    [InlineData("[a](https://example.com/a/long/address) ")]
    [InlineData("\u202e")]
    [InlineData("**a** ")]
    public void Teams_rich_text_stays_short_whatever_the_markup(string part) =>
        TeamsRichText.Of(string.Concat(Enumerable.Repeat(part, 5_000)), Most).Length.ShouldBeLessThan(20_000);

    [Fact]
    public void Links_lead_to_web_addresses_only()
    {
        foreach (var value in CaseFile.Escaped("mentions-and-markup.txt"))
        {
            var blocks = Markdown.ToBlocks(value, Most);
            blocks.SelectMany(block => block.Runs).Where(run => run.Url is not null).ShouldAllBe(run => run.Url!.StartsWith("http", StringComparison.Ordinal), value);
        }
    }

    private static void Same(JsonElement actual, string expected) => JsonElement.DeepEquals(actual, JsonElement.Parse(expected)).ShouldBeTrue(actual.GetRawText());
}
