using System.Globalization;
using System.Text;
using System.Text.Json;
using Approvals.Common.Text;
using Approvals.Domain.Json;

namespace Approvals.Domain.Context;

/// <summary>
/// A value of a context as text for people. Two different values never look the same: a text that could be read as a value of another type, or as
/// what a page or message adds to a value, stands in quotes and has a label. Lists and objects are JSON.
/// </summary>
/// <param name="Text">The whole text. The caller shortens it.</param>
/// <param name="Label">Says what <paramref name="Text"/> is, if it could be read as something else; otherwise null.</param>
public sealed record FactText(string Text, string? Label)
{
    /// <summary>A longer text that begins with 0x is a hash or a key, which nobody reads as a number.</summary>
    private const int MaxHexadecimal = 40;

    private static readonly string[] AmbiguousWords = ["true", "false", "yes", "no", "on", "off", "null", "nil", "none", "undefined", "nan", "infinity", "-infinity", "empty", "new", "gone", "text"];

    /// <summary>The text with its label, for one line of a message.</summary>
    public string InOneLine => Label is null ? Text : $"{Text} ({Label})";

    /// <summary>The text for a value.</summary>
    /// <param name="isOneLine">True if line breaks cannot be shown. Then a text with line breaks stands in quotes, escaped.</param>
    public static FactText Of(JsonElement value, bool isOneLine = false) => value.ValueKind switch
    {
        JsonValueKind.String => OfText(value.GetString()!, isOneLine),
        JsonValueKind.Object or JsonValueKind.Array => OfJson(value),
        JsonValueKind.True => new FactText("Yes", null),
        JsonValueKind.False => new FactText("No", null),
        _ => new FactText(value.GetRawText(), null),
    };

    internal static FactText Quoted(string text) => new(Quote(text), "text");

    /// <summary>The canonical form writes a number as the nearest double, which can be another number.</summary>
    private static FactText OfJson(JsonElement value)
    {
        var text = CanonicalJson.Write(value);
        return new FactText(text, JsonElement.DeepEquals(JsonElement.Parse(text), value) ? null : "numbers rounded");
    }

    private static FactText OfText(string text, bool isOneLine) => text switch
    {
        "" => new FactText("\"\"", "empty string"),
        _ when string.IsNullOrWhiteSpace(text) => new FactText(Quote(text), "whitespace only"),
        _ when char.IsWhiteSpace(text[0]) || char.IsWhiteSpace(text[^1]) => new FactText(IsShownInLines(text, isOneLine) ? text : Quote(text), "leading or trailing whitespace"),
        // Normalized first, because a text in other forms of letters, such as full-width digits, looks like a value of another type too.
        _ when LooksLikeAnother(NormalForm.Of(text, NormalizationForm.FormKC)) || HasDisplayMark(text) || isOneLine && text.Any(char.IsControl) =>
            Quoted(text),
        _ => new FactText(text, null),
    };

    /// <summary>A text of several lines is not quoted, because quotes would put it into one line. Most logs end with a line break.</summary>
    private static bool IsShownInLines(string text, bool isOneLine) => !isOneLine && text.AsSpan().Trim().Contains('\n');

    private static bool LooksLikeAnother(string text) =>
        text[0] is '{' or '[' or '"'
        || AmbiguousWords.Contains(text, StringComparer.OrdinalIgnoreCase) || double.TryParse(text, NumberStyles.Any, CultureInfo.InvariantCulture, out _)
        || text.Length <= MaxHexadecimal && text.StartsWith("0x", StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// True if a line contains what pages and messages add to a value: words about its change, or the mark for a hidden character. A text of several
    /// lines is left as it is, because quotes would put it into one line.
    /// </summary>
    private static bool HasDisplayMark(string text) =>
        !text.Contains('\n', StringComparison.Ordinal)
        && (text.StartsWith("gone ", StringComparison.Ordinal) || text.EndsWith(" new", StringComparison.Ordinal) || text.Contains("before: ", StringComparison.Ordinal)
            || text.Split("U+").Skip(1).Any(rest => rest.Length >= 4 && rest[..4].All(char.IsAsciiHexDigitUpper)));

    /// <summary>
    /// Quotes as JSON does. Every white space but the space is escaped, because people cannot see which one it is. The two separators of Unicode are not,
    /// because pages and messages mark them.
    /// </summary>
    private static string Quote(string text)
    {
        var quoted = new StringBuilder("\"");
        foreach (var c in text)
        {
            _ = c switch
            {
                '"' or '\\' => quoted.Append('\\').Append(c),
                '\n' => quoted.Append("\\n"),
                '\r' => quoted.Append("\\r"),
                '\t' => quoted.Append("\\t"),
                _ when char.IsControl(c) || char.IsWhiteSpace(c) && c is not (' ' or '\u2028' or '\u2029') => quoted.Append(CultureInfo.InvariantCulture, $"\\u{(int)c:x4}"),
                _ => quoted.Append(c),
            };
        }

        return quoted.Append('"').ToString();
    }
}
