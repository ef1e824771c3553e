using System.CommandLine;
using System.CommandLine.Parsing;
using System.Text.RegularExpressions;
using Approvals.Cli.Output;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Help;

/// <summary>Checks docs/reference/command-line.md against the command tree. Run with UPDATE_GOLDEN=1 to regenerate the reference.</summary>
public sealed partial class DocumentationTests
{
    private static readonly string Page = File.ReadAllText(Built.Documentation);

    private static readonly RootCommand Root =
        CommandLine.Commands(new Session(new Terminal(TextReader.Null, TextWriter.Null, TextWriter.Null, _ => null), _ => null, () => new FakeService()));

    public static TheoryData<string> Examples =>
        [.. Fence().Matches(Page).SelectMany(fence => fence.Groups["text"].Value.Split('\n')).SelectMany(line => Call().Matches(line)).Select(call => call.Value.Trim()).Distinct()];

    [Fact]
    public void Reference_matches_the_command_tree()
    {
        var expected = WithSection(WithSection(Page, "global-options", CommandReference.GlobalOptions(Root)), "commands", CommandReference.Commands(Root));
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1")
            File.WriteAllText(Built.Documentation, expected);
        File.ReadAllText(Built.Documentation).ShouldBe(expected, "docs/reference/command-line.md is out of date. Run this test with UPDATE_GOLDEN=1 to regenerate it.");
    }

    [Fact]
    public void Every_command_has_one_heading_to_link_to()
    {
        var headings = Page.Split('\n').Where(line => line.StartsWith("### `approvals ", StringComparison.Ordinal));

        headings.ShouldBe(Root.Subcommands.SelectMany(command => PathsOf(command, "approvals")).Select(path => $"### `{path}`"));

        static IEnumerable<string> PathsOf(Command command, string parent)
        {
            var path = $"{parent} {command.Name}";
            var children = command.Subcommands.SelectMany(child => PathsOf(child, path));
            return command.Action is null ? children : children.Prepend(path);
        }
    }

    [Theory]
    [InlineData("2026-01-31")]
    [InlineData("2026-01-31T22:00")]
    [InlineData("2026-01-31T22:00+01:00")]
    [InlineData("2026-01-31T22:00-05:00")]
    [InlineData("2026-01-31T09:30:00Z")]
    [InlineData("00:30:00")]
    public void Example_time_is_one_code_span(string time)
    {
        var root = new RootCommand { new Option<string>("--at") { Description = $"A time, such as {time}.", Recursive = true } };

        CommandReference.GlobalOptions(root).ShouldContain($"such as `{time}`.", Case.Sensitive);
    }

    [Theory]
    [MemberData(nameof(Examples))]
    public void Example_can_be_run(string line)
    {
        var words = CommandLineParser.SplitCommandLine(line.Replace('\'', '"')).Skip(1).ToList();
        CommandLine.Parse(Root, words).Errors.Select(fault => fault.Message).ShouldBeEmpty();
        line.ShouldNotMatch(@"\$\w", "where the variable is not set, every build would have the same key or journal: write ${NAME:?}");
    }

    private static string WithSection(string page, string name, string content)
    {
        var marker = $"<!-- generated: {name} -->\n";
        page.ShouldContain(marker, Case.Sensitive);
        var start = page.IndexOf(marker, StringComparison.Ordinal) + marker.Length;
        return $"{page[..start]}\n{content}\n{page[page.IndexOf("<!-- end generated -->", start, StringComparison.Ordinal)..]}";
    }

    [GeneratedRegex("^```\\w*\n(?<text>.*?)^```", RegexOptions.Multiline | RegexOptions.Singleline | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Fence();

    /// <summary>A call of the tool in a line of shell, up to what the shell does with it.</summary>
    [GeneratedRegex(@"(?<![\w./-])approvals ([^'""|&>()#]|'[^']*'|""[^""]*"")+", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Call();
}
