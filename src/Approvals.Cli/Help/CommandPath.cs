using System.CommandLine.Parsing;

namespace Approvals.Cli.Help;

internal static class CommandPath
{
    /// <summary>The words that select a command, such as <c>approvals key create</c>.</summary>
    public static string Of(CommandResult result) => result.Parent is CommandResult parent ? $"{Of(parent)} {result.Command.Name}" : "approvals";
}
