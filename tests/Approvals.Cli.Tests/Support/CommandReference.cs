using System.CommandLine;
using System.CommandLine.Completions;
using System.Text.RegularExpressions;

namespace Approvals.Cli.Tests.Support;

/// <summary>Renders the command tree as the Markdown reference in docs/reference/command-line.md.</summary>
internal static partial class CommandReference
{
    public static string GlobalOptions(RootCommand root) => Table("Option", root.Options.Where(option => option.Recursive && option.Name != "--help").Select(RowOf));

    /// <summary>Gives each command a section with its arguments and options, as <c>--help</c> describes them.</summary>
    public static string Commands(RootCommand root) =>
        string.Join('\n', root.Subcommands.SelectMany(command => SectionsOf(command, "approvals")));

    private static IEnumerable<string> SectionsOf(Command command, string parent)
    {
        var path = $"{parent} {command.Name}";
        var symbols = command.Options.Concat<Symbol>(command.Arguments).Append(command);
        symbols.ShouldAllBe(symbol => !string.IsNullOrWhiteSpace(symbol.Description), $"something in {path} has no description");
        var sections = command.Subcommands.SelectMany(child => SectionsOf(child, path));
        return command.Action is null ? sections : sections.Prepend(SectionOf(command, path));
    }

    /// <summary>The heading omits the arguments, so that its anchor stays the same when they change.</summary>
    private static string SectionOf(Command command, string path)
    {
        var usage = command.Arguments.Count == 0 ? "" : $" Usage: `{path} {string.Join(' ', command.Arguments.Select(UsageOf))}`.";
        var details = string.Concat(command.Arguments.Select(ItemOf).Concat(command.Options.Select(ItemOf)));
        return $"### `{path}`\n\n{DescriptionOf(command)}{usage}\n\n{details}".TrimEnd() + "\n";
    }

    private static string UsageOf(Argument argument) => argument.Arity.MinimumNumberOfValues == 0 || argument.HasDefaultValue ? $"[{argument.Name}]" : argument.Name;

    private static string ItemOf(Argument argument)
    {
        var defaultValue = argument.HasDefaultValue ? $" Default: `{argument.GetDefaultValue()}`." : "";
        return $"- `{argument.Name}`: {DescriptionOf(argument)}{defaultValue}\n";
    }

    private static string ItemOf(Option option) => $"- {NamesOf(option)}: {HelpOf(option)}\n";

    private static string RowOf(Option option) => Row(NamesOf(option), HelpOf(option));

    private static string NamesOf(Option option)
    {
        var value = option.ValueType == typeof(bool) ? "" : $" {option.HelpName ?? "VALUE"}";
        return string.Join(", ", option.Aliases.Prepend(option.Name).Select(name => $"`{name}{value}`"));
    }

    private static string HelpOf(Option option)
    {
        var isFlag = option.ValueType == typeof(bool);
        var description = DescriptionOf(option);
        var values = isFlag ? [] : option.GetCompletions(CompletionContext.Empty).Select(item => item.Label).ToList();
        if (!values.TrueForAll(value => description.Contains(value, StringComparison.Ordinal)))
            description += $" One of {string.Join(", ", values.Select(value => $"`{value}`"))}.";
        if (option.Required)
            description += " Required.";
        if (!isFlag && option.HasDefaultValue)
            description += $" Default: `{option.GetDefaultValue()}`.";
        return description;
    }

    private static string DescriptionOf(Symbol symbol)
    {
        symbol.Description.ShouldNotBeNullOrWhiteSpace($"{symbol.Name} has no description");
        return Code().Replace(symbol.Description, match => $"`{match.Groups["code"].Value}`");
    }

    private static string Row(string name, string description) => $"| {Escape(name)} | {Escape(description)} |\n";

    private static string Escape(string cell) => cell.Replace("|", "\\|", StringComparison.Ordinal);

    private static string Table(string heading, IEnumerable<string> rows) => string.Concat(rows) is { Length: > 0 } body ? $"| {heading} | Description |\n|---|---|\n{body}" : "";

    /// <summary>
    /// The parts of help text to format as code: quoted commands, times, options, variables, principals, file references, URLs and JSON.
    /// </summary>
    [GeneratedRegex(
        @"(?<= )'(?<code>[^']+)'|(?<code>\d{4}-\d\d-\d\d(T\d\d(:\d\d)+(Z|[+-]\d\d:\d\d)?)?"
            + @"|\w+='[^']+'|--[a-z-]+|-o json|\b[A-Z]+(_[A-Z]+)+|\b\w+(:\w+)+|(KEY=)?@(FILE|-)|http://[\w:]+|\[\{.*\}\]|(?<= )[*-](?= ))",
        RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Code();
}
