namespace Approvals.Web.Components;

/// <summary>Principals in a text area, separated by line breaks, commas or semicolons.</summary>
internal static class PrincipalLines
{
    private const StringSplitOptions Trimmed = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;

    public static string Text(IEnumerable<string?>? principals) => string.Join('\n', principals ?? []);

    /// <summary>The names as typed. A line with an equals sign is one name, because a distinguished name contains commas.</summary>
    public static IReadOnlyList<string> Names(string text) =>
    [
        .. text.Split(['\r', '\n'], Trimmed)
            .SelectMany(line => line.Contains('=', StringComparison.Ordinal) ? [line] : line.Split([',', ';'], Trimmed)),
    ];

    /// <returns>Null if there are no names.</returns>
    public static string[]? Read(string text) =>
        Names(text).Select(name => name == "*" ? name : PersonField.Principal(name)).ToArray() is { Length: > 0 } names ? names : null;
}
