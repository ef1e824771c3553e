using System.Text.RegularExpressions;

namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>Recognizes a <see cref="ValueKind"/> by the words in the last name of a JSON Pointer.</summary>
internal static partial class ValueKinds
{
    private static readonly (ValueKind Kind, string[] Words)[] Names =
    [
        (ValueKind.Command, ["command", "commands", "commandline", "cmd", "cmdline", "script", "shell", "argv"]),
        (ValueKind.Path, ["path", "paths", "file", "files", "filename", "filepath", "folder", "dir", "directory", "cwd", "workdir"]),
        (ValueKind.Sql, ["sql", "query", "statement"]),
    ];

    /// <summary><c>/input/file_path</c> and <c>/commands/0</c> are recognized, but <c>/profile</c> is not.</summary>
    public static ValueKind Of(string pointer)
    {
        var words = WordsOf(pointer);
        return Array.Find(Names, name => name.Words.Intersect(words, StringComparer.OrdinalIgnoreCase).Any()).Kind;
    }

    /// <summary>True for a name such as <c>changedFiles</c>, in which <c>contains</c> compares whole entries.</summary>
    public static bool IsPlural(string pointer) => pointer.EndsWith('s');

    private static List<string> WordsOf(string pointer) =>
        [.. Word().Matches(pointer.Split('/').LastOrDefault(name => name.Any(char.IsLetter)) ?? "").Select(word => word.Value)];

    [GeneratedRegex("[A-Z]?[a-z]+|[A-Z]+(?![a-z])", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Word();
}
