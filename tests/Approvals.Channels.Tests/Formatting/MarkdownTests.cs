using System.Net;
using System.Text.RegularExpressions;
using Approvals.Channels.Discord;
using Approvals.Channels.Formatting;
using Approvals.Channels.Tests.Support;
using Approvals.Common.Text;

namespace Approvals.Channels.Tests.Formatting;

public sealed partial class MarkdownTests
{
    private const int Most = 1200;

    [Theory]
    [InlineData("**Deploy** _payments_ `4.7`", "Deploy payments 4.7")]
    [InlineData("# Risk\n\nOne\ntwo  \nthree", "Risk\n\nOne\ntwo\nthree")]
    [InlineData("- one\n- two\n  - three", "- one\n- two\n  - three")]
    [InlineData("3. three\n4. four\n\n   more", "3. three\n\n4. four\n\n   more")]
    [InlineData("- [x] tested\n- [ ] announced", "- [x] tested\n- [ ] announced")]
    [InlineData("See [the notes](https://example.com/notes) and https://example.com/x", "See the notes (https://example.com/notes) and https://example.com/x")]
    [InlineData("<ann@example.com> [x](javascript:alert(1)) ![shot](https://example.com/a.png)", "ann@example.com [x](javascript:alert(1)) shot (https://example.com/a.png)")]
    [InlineData("> quoted\n> twice\n\n---\n\n    code **as is**", "> quoted\n> twice\n\n----\n\n    code **as is**")]
    [InlineData("| a | b |\n|---|---|\n| 1 | **2** |", "a | b\n1 | 2")]
    [InlineData("~~never~~ 10^6^ H~2~O &amp; \\*", "[deleted: never] 10^6^ H~2~O &amp; *")]
    [InlineData("<b>not bold</b>", "<b>not bold</b>")]
    public void Plain_text_has_the_same_content_without_markup(string markdown, string text) => Markdown.ToText(markdown, Most).ShouldBe(text);

    [Theory]
    [InlineData("**Deploy** `4.7`", "<p><strong>Deploy</strong> <code>4.7</code></p>")]
    [InlineData("- [x] tested\n- [ ] announced", "<ul class=\"contains-task-list\"><li class=\"task-list-item\">\u2611 tested</li><li class=\"task-list-item\">\u2610 announced</li></ul>")]
    [InlineData("[n](https://example.com/?a=1&b=2)", "<p><a href=\"https://example.com/?a=1&amp;b=2\" rel=\"nofollow noopener noreferrer\">n</a></p>")]
    [InlineData("<b>x</b> a\u202eb", "<p>&lt;b&gt;x&lt;/b&gt; a[U+202E]b</p>")]
    public void Html_for_mails_keeps_the_formatting(string markdown, string html) => LineEnd().Replace(Markdown.ToHtml(markdown, Most), "").ShouldBe(html);

    [Theory]
    [InlineData("**Deploy** _payments_ `4.7` ~~never~~", "**Deploy** *payments* `4.7` ~~never~~")]
    [InlineData("**all _of_ it**", "**all *of* it**")]
    [InlineData("# Risk\n\nNone: 4.7.11 is out.", "### Risk\n\nNone: 4.7.11 is out.")]
    [InlineData("- one\n- two\n\n3. three", "- one\n- two\n\n3. three")]
    [InlineData("See [the notes](https://example.com/a_b) and https://example.com/x", "See [the notes](<https://example.com/a_b>) and <https://example.com/x>")]
    [InlineData("<ann@example.com> ![shot](https://example.com/a.png)", "ann\\@example.com [shot](<https://example.com/a.png>)")]
    [InlineData("```\na * b\n```\n\n> quoted", "```\na * b\n```\n\n> quoted")]
    [InlineData("2\\*3\\*4 snake_case ||x|| 1\\. one", "2\\*3\\*4 snake\\_case \\|\\|x\\|\\| 1\\. one")]
    [InlineData("@everyone <@1> :tada: <#2>", "\\@everyone \\<\\@1\\> \\:tada: \\<#2\\>")]
    [InlineData("[x]: https://example.com", "\\[x\\]: https\\://example.com")]
    public void Discord_text_has_only_the_markup_that_Discord_supports(string markdown, string text) => DiscordMarkdown.From(markdown, Most).ShouldBe(text);

    [Fact]
    public void Discord_text_counts_markup_and_link_addresses_towards_its_limit()
    {
        DiscordMarkdown.From(string.Concat(Enumerable.Repeat("**a** ", 100)), 100).Length.ShouldBeInRange(50, 100);
        DiscordMarkdown.From("[a](https://example.com/" + new string('b', 200) + ")", 100).Length.ShouldBeInRange(50, 100);
    }

    [Theory]
    [InlineData("one **two three** four", 9, "one two…", "<p>one <strong>two…</strong></p>")]
    [InlineData("one [two three](https://example.com) four", 9, "one two… (https://example.com)", "<p>one <a href=\"https://example.com\" rel=\"nofollow noopener noreferrer\">two…</a></p>")]
    [InlineData("one\n\ntwo", 3, "one\n\n…", "<p>one</p><p>…</p>")]
    [InlineData("- one\n- two\n- three", 6, "- one\n- two\n- …", "<ul><li>one</li><li>two</li><li>…</li></ul>")]
    [InlineData("```\nabcdef\n```\n\nmore", 4, "    abc…", "<pre><code>abc…</code></pre>")]
    public void Long_text_stays_formatted_and_says_that_there_is_more(string markdown, int max, string text, string html)
    {
        var note = $"This text is truncated. Open the request to see all {markdown.Length} characters.";
        Markdown.ToText(markdown, max).ShouldBe($"{text}\n\n{note}");
        LineEnd().Replace(Markdown.ToHtml(markdown, max), "").ShouldBe($"{html}<p>{note}</p>");
    }

    [Fact]
    public void Long_text_says_in_every_format_that_there_is_more()
    {
        const string Note = "This text is truncated. Open the request to see all 3,000 characters.";
        var text = new string('x', 3_000);
        Markdown.ToText(text, 1_200).ShouldEndWith(Note);
        Markdown.ToHtml(text, 1_200).ShouldContain(Note);
        DiscordMarkdown.From(text, 1_200).ShouldEndWith(Note);
        Markdown.ToBlocks(text, 1_200)[^1].Runs.Single().Text.ShouldBe(Note);
        Markdown.ToText(text, 3_000).ShouldBe(text);
    }

    [Fact]
    public void Text_that_just_fits_is_whole()
    {
        Markdown.ToText("one\n\ntwo", 6).ShouldBe("one\n\ntwo");
        LineEnd().Replace(Markdown.ToHtml("one\n\ntwo", 6), "").ShouldBe("<p>one</p><p>two</p>");
    }

    /// <summary>Texts whose one block is longer than what a page shows, with the number of their parts.</summary>
    public static TheoryData<string, string> OneBlock => new()
    {
        { "code", "```sh\n" + Lines(40, "run step") + "```" },
        { "indented code", Lines(40, "    run step") },
        { "list", Lines(30, "- step") },
        { "numbered list with parts of its own", Lines(30, "1. step").Replace("\n", "\n   - part\n", StringComparison.Ordinal) },
        { "quotation", Lines(40, "> step").Replace("\n", "\n>\n", StringComparison.Ordinal) },
        { "table", "|part|\n|-|\n" + Lines(40, "|step") },
        { "one line", Lines(400, "step").Replace('\n', ' ') },
        { "lines of one paragraph", Lines(40, "step") },
        { "one word", "step 1" + new string('x', 3_000) },
        { "after an introduction", "Please look:\n\n```\n" + Lines(40, "step") + "```" },
        { "after definitions of links", Lines(40, "[step]: https://example.com/step") + "\n" + Lines(40, "- step") },
    };

    [Theory]
    [MemberData(nameof(OneBlock))]
    public void Long_block_shows_its_first_lines_before_it_is_opened(string name, string text)
    {
        var (start, whole) = Markdown.Fold(text, 25);
        var (shown, all) = (WebUtility.HtmlDecode(Tag().Replace(start, "")).Trim(), WebUtility.HtmlDecode(Tag().Replace(whole.ShouldNotBeNull(name), "")));

        shown.ShouldContain("step 1");
        shown.Length.ShouldBeInRange(100, 25 * 80);
        shown.Split('\n', StringSplitOptions.RemoveEmptyEntries).Length.ShouldBeLessThanOrEqualTo(25 + 1);
        all.Length.ShouldBeGreaterThan(shown.Length);
        Markdown.Fold(text, 1_000).ShouldBe((whole, null), "it fits");
    }

    [Fact]
    public void Neither_a_heading_nor_the_head_of_a_table_stands_at_the_end_of_what_is_shown()
    {
        var (start, whole) = Markdown.Fold("# Steps\n\n" + Lines(23, "- step") + "\n## Risks\n\nNone", 24);
        start.ShouldNotContain("Risks");
        whole.ShouldNotBeNull().ShouldContain("Risks");
        Markdown.Fold("# " + new string('x', 3_000), 25).Start.ShouldContain("xxx");
        const string Table = "|check|result|\n|---|---|\n|tests|passed|\n|canary|no errors|";
        Markdown.Fold("- one\n- two\n- three\n\n" + Table, 4).Start.ShouldNotContain("<table");
        Markdown.Fold("- one\n- two\n\n" + Table, 4).Start.ShouldContain("passed");
    }

    private static string Lines(int count, string text) => string.Concat(Enumerable.Range(1, count).Select(line => $"{text} {line}\n"));

    [Fact]
    public void Deeply_nested_text_is_shown_in_every_format()
    {
        const int Longest = 50_000;
        string Repeated(string text) => string.Concat(Enumerable.Repeat(text, 200));
        foreach (var nested in new[] { Repeated(">") + " Deploy", Repeated("- ") + "Deploy", Repeated("*a _a ") + "Deploy" + Repeated(" a_ a*"), new string('[', 12_000) + "Deploy" })
        {
            var (start, whole) = Markdown.Fold(nested, 25);
            (start + whole).ShouldContain("Deploy");
            Markdown.ToHtml(nested, Longest).ShouldContain("Deploy");
            Markdown.ToText(nested, Longest).ShouldContain("Deploy");
            DiscordMarkdown.From(nested, Longest).ShouldContain("Deploy");
            Markdown.ToBlocks(nested, Longest).SelectMany(block => block.Runs).ShouldContain(run => run.Text.Contains("Deploy"));
        }
    }

    [Fact]
    public void Text_over_65536_characters_is_shown_without_formatting()
    {
        var text = "**Deploy** " + new string('x', 64 * 1024);
        var (start, whole) = Markdown.Fold(text, 25);
        (start + whole).Contains(text, StringComparison.Ordinal).ShouldBeTrue();
        Markdown.ToText(text, Most).ShouldContain("**Deploy**");
    }

    [Theory]
    [InlineData("", "*a* ", false)]
    [InlineData("", "[](", false)]
    [InlineData("", "- *a*\n", true)]
    [InlineData("```\n", "a_b = 1\n", true)]
    public void Only_a_paragraph_with_thousands_of_delimiters_prevents_formatting(string start, string part, bool isFormatted)
    {
        var (shown, _) = Markdown.Fold("**Deploy**\n\n" + start + string.Concat(Enumerable.Repeat(part, 4_000)), 25);
        shown.Contains("<strong>Deploy</strong>", StringComparison.Ordinal).ShouldBe(isFormatted);
    }

    [Fact]
    public void Hostile_text_adds_no_active_markup_hidden_characters_or_mentions()
    {
        foreach (var corpus in new[] { "mentions-and-markup.txt", "template-code.txt", "crlf.txt" })
        {
            foreach (var value in CaseFile.Escaped(corpus).Append("[a](https://x.example/\"onclick=x) ![p](https://x.example/p) <javascript:x()> [b](//x.example) [c](data:text/html,x)"))
            {
                var html = Markdown.ToHtml(value, Most);
                Tag().Matches(html).Select(tag => tag.Value).ShouldAllBe(tag => Harmless().IsMatch(tag), value);
                HiddenCharacters.Any(WebUtility.HtmlDecode(html)).ShouldBeFalse(value);
                var discord = DiscordMarkdown.From(value, Most);
                Mention().IsMatch(discord).ShouldBeFalse(value);
                HiddenCharacters.Any(discord).ShouldBeFalse(value);
            }
        }
    }

    [GeneratedRegex("\n", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex LineEnd();

    /// <summary>An angle bracket that begins no web address, or an at sign, outside of code and without an escape.</summary>
    [GeneratedRegex(@"(?<!\\)(<(?!https?://)|@)(?![^`]*`)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Mention();

    [GeneratedRegex("<[^>]*>", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Tag();

    [GeneratedRegex("""^<(/?(p|h[2-6]|ul|ol|li|em|strong|code|pre|blockquote|del|table|thead|tbody|tr|th|td|a)|(hr|br) /|a href="(https?://|mailto:)[^"]*"( title="[^"]*")? rel="nofollow noopener noreferrer"|code class="language-[^"]*"|ul class="contains-task-list"|li class="task-list-item"|ol start="\d+")>$""", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Harmless();
}
