using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Approvals.Domain.Conditions;

/// <summary>Translates the POSIX classes and word boundaries that people copy from grep. .NET would misread them.</summary>
internal static partial class PosixSyntax
{
    /// <summary>As in a UTF-8 locale. Each set ends in a range or category, so that a following hyphen cannot start a range.</summary>
    private static readonly FrozenDictionary<string, string> Classes = new Dictionary<string, string>(StringComparer.Ordinal)
    {
        ["alpha"] = @"\p{L}",
        ["alnum"] = @"\p{L}\p{Nd}",
        ["upper"] = @"\p{Lu}",
        ["lower"] = @"\p{Ll}",
        ["digit"] = "0-9",
        ["xdigit"] = "0-9A-Fa-f",
        ["space"] = @"\s",
        ["blank"] = @"\t\p{Zs}",
        ["punct"] = @"\p{P}\p{S}",
        ["cntrl"] = @"\p{Cc}",
        ["graph"] = @"\p{L}\p{M}\p{N}\p{P}\p{S}",
        ["print"] = @"\p{L}\p{M}\p{N}\p{P}\p{S}\p{Zs}",
        ["word"] = @"\w",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    public static string ToDotNet(string pattern)
    {
        var tokens = PatternTokens.Of(pattern);
        // A pair also encloses groups and classes, as in \<(rm|mv)\>. A single escape beside one is more likely a literal character.
        var isPaired = tokens.Contains(@"\<", StringComparer.Ordinal) && tokens.Contains(@"\>", StringComparer.Ordinal);
        // The escapes also match their characters, because version 0.3.0 read them only that way.
        return string.Concat(tokens.Select((token, index) => token switch
        {
            @"\<" when IsNextToWord(tokens.Skip(index + 1), isPaired) => @"(?:\b|<)",
            @"\>" when IsNextToWord(tokens.Take(index).Reverse(), isPaired) => @"(?:\b|>)",
            _ when PatternTokens.IsClass(token) => $"[{EscapeOrClass().Replace(token[1..^1], Translate)}]",
            _ => token,
        }));
    }

    private static string Translate(Match part) => Classes.GetValueOrDefault(part.Groups["name"].Value, part.Value);

    /// <param name="tokens">The tokens on one side of an escape, nearest first.</param>
    private static bool IsNextToWord(IEnumerable<string> tokens, bool isPaired) => isPaired
        ? WordPart().IsMatch(tokens.FirstOrDefault(token => !IsStructure(token)) ?? "")
        : tokens.FirstOrDefault() is [_] character && WordPart().IsMatch(character);

    private static bool IsStructure(string token) => token == ")" || PatternTokens.IsGroupStart(token) || PatternTokens.IsQuantifier(token);

    [GeneratedRegex(@"(?s)\\.|\[:(?<name>\w+):\]", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex EscapeOrClass();

    /// <summary>A word character, or a class that has one and is not negated.</summary>
    [GeneratedRegex(
        @"\A(\w|\\[wd]|\[(\w|\\[wd]|\[:(alpha|alnum|upper|lower|x?digit|word):\]).*\])\z", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex WordPart();
}
