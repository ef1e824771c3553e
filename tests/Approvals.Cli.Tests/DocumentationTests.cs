using System.CommandLine;
using System.CommandLine.Parsing;
using System.Text.RegularExpressions;
using Approvals.Cli.Output;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests;

/// <summary>Compares docs/command-line.md with the commands, in both directions.</summary>
public sealed partial class DocumentationTests
{
    private static readonly string Page = File.ReadAllText(Built.Documentation);

    private static readonly RootCommand Root =
        CommandLine.Commands(new Session(new Terminal(TextReader.Null, TextWriter.Null, TextWriter.Null, _ => null), _ => null, () => new FakeService()));

    /// <summary>The text below each heading that names a command, by the command.</summary>
    private static readonly Dictionary<string, string> Sections = Heading().Matches(Page)
        .ToDictionary(heading => heading.Groups["usage"].Value, heading => TextAfter(heading), StringComparer.Ordinal);

    public static TheoryData<string> Usages => [.. Sections.Keys];

    public static TheoryData<string> Examples =>
        [.. Fence().Matches(Page).SelectMany(fence => fence.Groups["text"].Value.Split('\n')).SelectMany(line => Call().Matches(line)).Select(call => call.Value.Trim()).Distinct()];

    [Fact]
    public void Page_has_a_section_for_every_command_and_for_no_other() =>
        Sections.Keys.Order(StringComparer.Ordinal).ShouldBe(Leaves(Root, "approvals").Select(leaf => leaf.Usage).Order(StringComparer.Ordinal));

    [Theory]
    [MemberData(nameof(Usages))]
    public void Section_lists_every_option_and_no_other(string usage)
    {
        var command = Leaves(Root, "approvals").Single(leaf => leaf.Usage == usage).Command;
        OptionRow().Matches(Sections[usage]).Select(row => row.Groups["name"].Value).Order(StringComparer.Ordinal)
            .ShouldBe(command.Options.Select(option => option.Name).Order(StringComparer.Ordinal));
        Sections[usage].ShouldContain("```", customMessage: "a section has an example");
    }

    [Theory]
    [MemberData(nameof(Examples))]
    public void Example_can_be_run(string line)
    {
        var words = CommandLineParser.SplitCommandLine(line.Replace('\'', '"')).Skip(1).ToList();
        CommandLine.Parse(Root, words).Errors.Select(fault => fault.Message).ShouldBeEmpty();
        line.ShouldNotMatch(@"\$\w", "where the variable is not set, every build would have the same key or journal: write ${NAME:?}");
    }

    [Fact]
    public void Options_of_all_commands_are_described()
    {
        foreach (var option in Root.Options.Where(option => option.Recursive && option.Name != "--help"))
            Page.ShouldContain($"`{option.Name}");
    }

    private static IEnumerable<(string Usage, Command Command)> Leaves(Command command, string path) =>
        command.Subcommands.SelectMany(child => Leaves(child, $"{path} {child.Name}"))
            .Concat(command.Action is null ? [] : [(string.Join(' ', command.Arguments.Select(UsageOf).Prepend(path)), command)]);

    private static string UsageOf(Argument argument) => argument.Arity.MinimumNumberOfValues == 0 || argument.HasDefaultValue ? $"[{argument.Name}]" : argument.Name;

    private static string TextAfter(Match heading)
    {
        var start = heading.Index + heading.Length;
        var end = Page.IndexOf("\n#", start, StringComparison.Ordinal);
        return end < 0 ? Page[start..] : Page[start..end];
    }

    [GeneratedRegex("^### `(?<usage>approvals [^`]+)`$", RegexOptions.Multiline | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1_000)]
    private static partial Regex Heading();

    [GeneratedRegex(@"^\| `(?<name>--[a-z-]+)", RegexOptions.Multiline | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1_000)]
    private static partial Regex OptionRow();

    [GeneratedRegex("^```\\w*\n(?<text>.*?)^```", RegexOptions.Multiline | RegexOptions.Singleline | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1_000)]
    private static partial Regex Fence();

    /// <summary>A call of the tool in a line of shell, up to what the shell does with it.</summary>
    [GeneratedRegex(@"(?<![\w./-])approvals ([^'""|&>()#]|'[^']*'|""[^""]*"")+", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1_000)]
    private static partial Regex Call();
}
