using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace Approvals.Cli.Help;

/// <summary>Lists the top-level commands in groups, and adds examples and exit codes to the standard help of each command.</summary>
/// <param name="groups">The commands of the first group get descriptions. The others are listed by name.</param>
internal sealed class GroupedHelp(IReadOnlyList<CommandGroup> groups) : SynchronousCommandLineAction
{
    private const string Codes = """
        Exit codes:
          0   success; a command that waits exits 0 only if the request was approved
          1   error, such as an unreachable server or a refused call
          2   invalid arguments
          10  rejected
          11  rejected by a timeout
          12  cancelled
          13  still pending
          14  approved, but the approval has expired or was revoked
        """;

    private const string RunPath = "approvals run";

    private const string RunCodes = """
        Exit codes:
          If the command ran, its exit code, or 128+N if signal N terminated it. Otherwise:
          1   error, such as an unreachable server or a refused call
          2   invalid arguments, or the command was not found or is not executable
          10  rejected
          11  rejected by a timeout
          12  cancelled
          13  still pending
          14  approved, but a file has changed, or the approval has expired, was revoked or was already used
        """;

    private static readonly string[] ReportDecisions = ["approvals request", "approvals wait", "approvals workflow run"];

    public override bool ClearsParseErrors => true;

    public override int Invoke(ParseResult parseResult)
    {
        var (output, command) = (parseResult.InvocationConfiguration.Output, parseResult.CommandResult.Command);
        var path = CommandPath.Of(parseResult.CommandResult);
        if (command is RootCommand)
            WriteOverview(command, output);
        else if (path == RunPath)
            output.Write(OptionGroups.Apply(RunHelpOf(parseResult)));
        else if (path == "approvals request")
            output.Write(OptionGroups.Apply(HelpOf(parseResult), "--wait"));
        else
            new HelpAction().Invoke(parseResult);
        if (Examples.For(path) is { Count: > 0 } examples)
            output.WriteLine($"Examples:\n{string.Concat(examples.Select(example => $"  {example}\n"))}");
        if (ReportDecisions.Contains(path))
            output.WriteLine(Codes);
        if (path == RunPath)
            output.WriteLine(RunCodes);
        if (command is RootCommand)
            output.WriteLine("Run 'approvals <command> --help' for a command's options and exit codes.");
        return ExitCodes.Ok;
    }

    /// <summary>The standard usage line would put the command before the options, and omit the <c>--</c>.</summary>
    private static string RunHelpOf(ParseResult parseResult) =>
        HelpOf(parseResult).Replace("[<COMMAND>...] [options]", "[options] -- <COMMAND> [<ARGUMENT>...]", StringComparison.Ordinal);

    private static string HelpOf(ParseResult parseResult)
    {
        using var help = new StringWriter();
        parseResult.InvocationConfiguration.Output = help;
        new HelpAction().Invoke(parseResult);
        return help.ToString();
    }

    private void WriteOverview(Command root, TextWriter output)
    {
        output.WriteLine($"{root.Description}\n\nUsage:\n  approvals <command> [options]\n");
        WriteTable(groups[0].Title, groups[0].Commands.Select(command => (command.Name, command.Description)), output);
        WriteTable("More commands", groups.Skip(1).Select(NamesIn), output);
        WriteTable("Options", root.Options.Select(option => (UsageOf(option), option.Description)), output);
    }

    private static (string, string?) NamesIn(CommandGroup group) =>
        (group.Title, string.Join(", ", group.Commands.Select(command => command.Name)));

    private static string UsageOf(Option option) => option.HelpName is null ? option.Name : $"{option.Name} <{option.HelpName}>";

    /// <summary>Shows the first sentence of each description. The help of a command has the rest.</summary>
    private static void WriteTable(string title, IEnumerable<(string Name, string? Description)> rows, TextWriter output)
    {
        var width = Math.Max(10, rows.Max(row => row.Name.Length));
        output.WriteLine(title + ":");
        foreach (var (name, description) in rows)
            output.WriteLine($"  {name.PadRight(width)}  {description?.Split(". ")[0].TrimEnd('.')}");
        output.WriteLine();
    }
}
