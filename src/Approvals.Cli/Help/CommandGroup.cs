using System.CommandLine;

namespace Approvals.Cli.Help;

/// <summary>Commands that the help lists under one heading.</summary>
internal sealed record CommandGroup(string Title, IReadOnlyList<Command> Commands);
