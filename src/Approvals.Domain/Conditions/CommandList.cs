using System.Text.Json;
using Approvals.Common.Shell;

namespace Approvals.Domain.Conditions;

/// <summary>The operand of <c>runsOnly</c>: the words with which a command may start.</summary>
internal sealed class CommandList
{
    public const int MaxEntries = 500;

    private readonly ILookup<string, string[]> byProgram;

    /// <param name="operand">A value in which <see cref="FindError"/> finds no error.</param>
    public CommandList(JsonElement operand) =>
        byProgram = operand.EnumerateArray().Select(WordsOf).OfType<string[]>().ToLookup(words => words[0], StringComparer.Ordinal);

    /// <returns>A sentence about the first error; null if there is none.</returns>
    public static string? FindError(JsonElement operand)
    {
        if (operand.ValueKind != JsonValueKind.Array || operand.GetArrayLength() is 0 or > MaxEntries)
            return $"runsOnly requires a list of 1 to {MaxEntries} commands, such as [\"git status\", \"npm test\"].";
        return operand.EnumerateArray().Select(ErrorIn).FirstOrDefault(error => error is not null);
    }

    /// <summary>Reads a shell line or an argument list.</summary>
    /// <returns>The words of each command; null if the value has no command, or if it is not certain what would run.</returns>
    public static IReadOnlyList<string[]>? CommandsIn(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.String when ShellSplitter.SplitLiteral(value.GetString()!, ignoresHarmlessRedirections: true) is [_, ..] commands =>
            [.. commands.Select(command => command.Words)],
        JsonValueKind.Array when value.GetArrayLength() > 0 && value.EnumerateArray().All(word => word.ValueKind == JsonValueKind.String) =>
            [[.. value.EnumerateArray().Select(word => word.GetString()!)]],
        _ => null,
    };

    /// <param name="command">A program and its arguments.</param>
    /// <param name="steps">Grows by the number of compared words.</param>
    public bool Allows(string[] command, ref int steps)
    {
        steps++;
        foreach (var entry in byProgram[command[0]])
        {
            steps += entry.Length;
            if (command.AsSpan().StartsWith(entry))
                return true;
        }

        return false;
    }

    private static string? ErrorIn(JsonElement entry) => WordsOf(entry) switch
    {
        null when entry.ValueKind != JsonValueKind.String =>
            $"The runsOnly entry {ConditionText.Shortened(entry.GetRawText())} must be a string. Put it in quotes.",
        null => $"The runsOnly entry “{ConditionText.Shortened(entry.ToString())}” must be one command in a string, "
            + "without separators, variables, redirections or assignments.",
        var words when words.Any(word => word.Contains('*', StringComparison.Ordinal)) =>
            $"The runsOnly entry “{ConditionText.Shortened(entry.ToString())}” must not contain *. An entry already allows any arguments.",
        _ => null,
    };

    /// <summary>An entry has no redirection, because it would seem to require one, and version 0.5.0 would skip the entry.</summary>
    private static string[]? WordsOf(JsonElement entry)
    {
        if (entry.ValueKind != JsonValueKind.String)
            return null;
        var commands = ShellSplitter.SplitLiteral(entry.GetString()!, ignoresHarmlessRedirections: false);
        return commands is [{ Words: [not "", ..] words }] ? words : null;
    }
}
