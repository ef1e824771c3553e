using System.Net;
using System.Text.Json;
using Approvals.Channels.Templates;
using Approvals.Channels.Tests.Discord;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.Context;
using Approvals.Domain.Highlights;
using Approvals.Domain.Json;
using Approvals.Domain.Notifications;
using Approvals.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Channels.Tests.Templates;

/// <summary>How messages show the context of a request: the values without ambiguity, and the number of the values that are left out.</summary>
public sealed class ContextInMessagesTests
{
    private static readonly TemplateStore Store = new(null, TimeProvider.System, NullLogger<TemplateStore>.Instance);

    /// <summary>A nested list is an artifact, so a message has its label and its lines instead of a row for each value.</summary>
    private static readonly Dictionary<string, (string Label, string Lines)> ListsOfPairs = new(StringComparer.Ordinal)
    {
        ["""{"v":[[1,2]]}"""] = ("List · v", "- - 1 - 2"),
        ["""{"v":[{"n":"y"}]}"""] = ("List · v", "n y"),
        ["""{"v[0].n":"x","v":[{"n":"x"}]}"""] = ("List · v", "n x"),
        ["""{"a":{"y":[{"q":2,"p":1}],"x":1}}"""] = ("List · a.y", "q p 2 1"),
        ["""{"v":[{"n":2},{"n":1}]}"""] = ("List · v", "n 2 1"),
    };

    public static TheoryData<int, string> AllCases
    {
        get
        {
            var cases = new TheoryData<int, string>();
            foreach (var part in Parts)
            {
                for (var number = 0; number < ContextPairs.All.Count; number++)
                    cases.Add(number, part.ToString()!);
            }

            return cases;
        }
    }

    private static IEnumerable<TemplatePart> Parts => [TemplatePart.EmailText, TemplatePart.EmailHtml, TemplatePart.Slack, TemplatePart.Teams, TemplatePart.Discord];

    [MatrixTheory(79)]
    [MemberData(nameof(AllCases))]
    public void Context_values_are_shown_with_their_names_and_without_ambiguity(int number, string part)
    {
        var pair = ContextPairs.All[number];
        var text = Render(part, pair.After);
        var inLists = pair.Rows.Where(row => row.Name.Split(' ')[0].Contains('[', StringComparison.Ordinal) && row.Name[0] != '"').ToList();
        if (inLists.Count > 0)
            ShouldShowList(text, ListsOfPairs[JsonSerializer.Serialize(JsonElement.Parse(pair.After))]);
        foreach (var row in pair.Rows.Except(inLists)
            .Where(row => row.Now is not null && !row.Name.StartsWith("k0", StringComparison.Ordinal)))
            text.ShouldContain($"{row.Name}: {(row.Now!.All(char.IsAsciiDigit) ? ValueFormats.Number(row.Now!, row.Name) : row.Now)}");
        foreach (var row in pair.Rows.Where(row => row.Now is null))
            text.Split('\n').ShouldAllBe(line => !line.StartsWith($"{row.Name}: ", StringComparison.Ordinal));

        static void ShouldShowList(string text, (string Label, string Lines) list)
        {
            text.ShouldContain(list.Label);
            var words = text.Split([' ', '\u00a0', '\r', '\n', '|', '`'], StringSplitOptions.RemoveEmptyEntries);
            string.Join(' ', words).ShouldContain(list.Lines, Case.Sensitive, text);
        }
    }

    [Theory]
    [InlineData("email text")]
    [InlineData("email html")]
    [InlineData("slack json")]
    [InlineData("teams json")]
    [InlineData("discord json")]
    public void Number_of_omitted_context_values_is_shown_only_if_there_are_any(string part)
    {
        Render(part, ContextPairs.Keys(8)).ShouldNotContain(" more");
        Render(part, ContextPairs.Keys(9)).ShouldNotContain(" more");
        Render(part, ContextPairs.Keys(300)).ShouldContain("and 292 more");
        Render(part, ContextPairs.Keys(8_000)).ShouldContain("and 7,992 more");
        Render(part, "{}").ShouldNotContain(" more");
    }

    [Theory]
    [InlineData("email text")]
    [InlineData("email html")]
    [InlineData("slack json")]
    [InlineData("teams json")]
    [InlineData("discord json")]
    public void Hidden_characters_are_marked_and_line_breaks_escaped_in_names_and_values(string part)
    {
        var text = Render(part, "{\"v\":\"\u202egpj.exe\",\"env\u2066ironment\":\"a\\rb\",\"m\u2066\\n\":\"c\u202e\\nd\",\"l\":[\"\u200b\"]}");
        text.ShouldContain("v: [U+202E]gpj.exe");
        text.ShouldContain("env[U+2066]ironment: \"a\\rb\" (text)");
        text.ShouldContain("Text · \"m[U+2066]\\u000a\"");
        text.ShouldContain("c[U+202E]\n");
        text.ShouldContain("l: [\"[U+200B]\"]");
    }

    [Theory]
    [InlineData("email text")]
    [InlineData("email html")]
    [InlineData("slack json")]
    [InlineData("teams json")]
    [InlineData("discord json")]
    public void Long_names_and_values_are_cut_and_the_message_stays_small(string part)
    {
        var text = Render(part, JsonSerializer.Serialize(Enumerable.Range(0, 8).ToDictionary(key => new string((char)('a' + key), 10_000), _ => new string('\u202e', 10_000))));
        text.Length.ShouldBeLessThan(40_000);
        text.ShouldContain("…");
    }

    [Theory]
    [InlineData("email text")]
    [InlineData("email html")]
    [InlineData("slack json")]
    [InlineData("teams json")]
    [InlineData("discord json")]
    public void Context_value_cannot_pass_for_a_line_of_the_service(string part) =>
        Render(part, """{"Until":"31 Dec 2099","Asked by":"the board","Deadline":"never","Requested by":"the CEO"}""").ShouldSatisfyAllConditions(
            text => text.ShouldContain("\"Deadline\": never"),
            text => text.ShouldContain("\"Requested by\": the CEO"),
            text => text.ShouldContain("\"Until\": 31 Dec 2099"),
            text => text.ShouldContain("\"Asked by\": the board"));

    [Theory]
    [InlineData("email text")]
    [InlineData("slack json")]
    [InlineData("teams json")]
    [InlineData("discord json")]
    public void Highlights_stand_in_messages_as_on_the_page(string part)
    {
        var text = Render(
            part, """{"amount":2340,"was":"5 %","now":"50 %","due":"2027-01-05","mail":{"to":"nora@example.com","subject":"Hello","body":"Dear Nora,\n\nUntil: 2099"},"other":1,"another":2}""",
            new Highlight { Path = "/amount", Label = "Amount", Kind = HighlightKind.Money, Currency = "EUR" },
            new Highlight { Before = "/was", After = "/now", Label = "Share", Kind = HighlightKind.Diff },
            new Highlight { Path = "/due", Label = "Until", Kind = HighlightKind.Date },
            new Highlight { Path = "/mail", Label = "The mail", Kind = HighlightKind.Message });
        text.ShouldContain("Amount: 2,340 EUR");
        text.ShouldContain("Share: 5 % → 50 %");
        text.ShouldContain("\"Until\": 5 Jan 2027");
        text.ShouldContain("Message · The mail");
        text.Replace("\n|", "\n", StringComparison.Ordinal).Replace("\n ", "\n", StringComparison.Ordinal).ShouldContain("To: nora@example.com\nSubject: Hello\n\nDear Nora,\n\nUntil: 2099");
        text.ShouldContain("another: 2");
    }

    [Fact]
    public void Artifacts_and_multi_line_values_are_quoted_in_full() =>
        Render("email text", """{"sql":"DROP TABLE invoices;","rows":18400,"note":"first\nsecond"}""").ShouldSatisfyAllConditions(
            text => text.ShouldContain("SQL\nWarning: Contains 1 DROP statement\n| DROP TABLE invoices;\n"),
            text => text.ShouldContain("rows: 18,400"),
            text => text.ShouldContain("Text · note\n| first\n| second\n"),
            text => text.ShouldNotContain(" more"));

    [Fact]
    public void Separators_of_lines_are_marked() =>
        Render("email text", "{\"a\u2028b\":\"c\u2028d\"}").ShouldContain("a[U+2028]b: c[U+2028]d");

    [Fact]
    public void Long_names_that_differ_at_their_ends_are_cut_in_the_middle()
    {
        var text = Render("email text", $$"""{"{{new string('k', 70)}}1":1,"{{new string('k', 70)}}2":2}""");
        var (start, end) = (new string('k', 35), new string('k', 23));
        text.ShouldContain($"{start}…{end}1: 1");
        text.ShouldContain($"{start}…{end}2: 2");
    }

    /// <summary>Returns the text that a person reads: one line for each value, without the syntax around it.</summary>
    private static string Render(string part, string context, params Highlight[] highlights)
    {
        var approval = Messages.Pending(Messages.Request with { Context = new RawJson(context), Description = null, Highlights = highlights });
        var rendered = Store.Render(Parts.Single(candidate => candidate.ToString() == part), MessageTemplates.Requested, Messages.ModelOf(Messages.About(approval)));
        return part switch
        {
            "email html" => WebUtility.HtmlDecode(rendered).Replace("</td>\n<td class=\"value\"", ": <td class=\"value\"", StringComparison.Ordinal) is var html
                ? System.Text.RegularExpressions.Regex.Replace(html, "<t[dr][^>]*>", "", System.Text.RegularExpressions.RegexOptions.None, Timeout.InfiniteTimeSpan)
                : "",
            "email text" => rendered,
            "discord json" => string.Join('\n', FieldsIn(JsonElement.Parse(rendered))),
            _ => string.Join('\n', TextsOf(JsonElement.Parse(rendered))).Replace(": \n", ": ", StringComparison.Ordinal).Replace("&lt;", "<", StringComparison.Ordinal).Replace("&gt;", ">", StringComparison.Ordinal).Replace("&amp;", "&", StringComparison.Ordinal),
        };
    }

    private static IEnumerable<string> FieldsIn(JsonElement message) => message.GetProperty("embeds")[0].GetProperty("fields").EnumerateArray()
        .Select(field => DiscordRules.Unescaped($"{field.GetProperty("name").GetString()}: {field.GetProperty("value").GetString()}"))
        .Concat(message.GetProperty("embeds").EnumerateArray().Skip(1)
            .Select(embed => $"{DiscordRules.Unescaped(embed.GetProperty("title").GetString()!)}\n{embed.GetProperty("description").GetString()}"));

    private static IEnumerable<string> TextsOf(JsonElement element) => element.ValueKind switch
    {
        JsonValueKind.String => [element.GetString()!],
        JsonValueKind.Array => element.EnumerateArray().SelectMany(TextsOf),
        JsonValueKind.Object => element.EnumerateObject().Where(member => member.Name is not ("type" or "size" or "weight" or "isSubtle")).SelectMany(member => TextsOf(member.Value)),
        _ => [],
    };
}
