using System.Collections.Concurrent;
using System.Text.RegularExpressions;

namespace Approvals.Domain.Conditions;

/// <summary>Regular expressions from callers. They are evaluated without backtracking, so that no pattern can block an actor.</summary>
public static class SafePattern
{
    /// <summary>The longest pattern, in UTF-16 characters.</summary>
    public const int MaxLength = 500;

    private const int MaxCached = 1_000;

    /// <summary>Every create validates its policy's patterns again, and compiling one takes milliseconds.</summary>
    private static readonly ConcurrentDictionary<string, Compiled> Known = new(StringComparer.Ordinal);

    /// <returns>A sentence that names the pattern and its fault; null if the pattern is valid.</returns>
    public static string? FindError(string pattern)
    {
        var cause = pattern.Length > MaxLength ? $"has {pattern.Length} characters, but the limit is {MaxLength}." : Read(pattern).Cause;
        return cause is null ? null : $"The pattern “{ConditionText.Shortened(pattern)}” {cause}";
    }

    /// <summary>True if the pattern matches a part of the text.</summary>
    /// <exception cref="RegexMatchTimeoutException">The match needs more steps than <see cref="MatchBudget"/> allows.</exception>
    public static bool IsMatch(string pattern, string text) =>
        new MatchBudget().IsMatch(pattern, text) ?? throw new RegexMatchTimeoutException("The match needs too many steps.");

    /// <summary>The pattern without <see cref="PosixSyntax"/>.</summary>
    internal static string ToDotNet(string pattern) => pattern.Length > MaxLength ? pattern : Read(pattern).DotNet;

    private static Compiled Read(string pattern)
    {
        if (Known.TryGetValue(pattern, out var known))
            return known;
        if (Known.Count >= MaxCached)
            Known.Clear();
        return Known[pattern] = Compile(pattern);
    }

    private static Compiled Compile(string pattern)
    {
        var translated = PosixSyntax.ToDotNet(pattern);
        var cause = CauseIn(translated);
        // A stored pattern such as [a-[:digit:]] is valid only without the translation, and must stay valid.
        return cause is not null && translated != pattern && CauseIn(pattern) is null ? new(pattern, null) : new(translated, cause);
    }

    private static string? CauseIn(string pattern)
    {
        try
        {
            _ = new Regex(pattern, RegexOptions.NonBacktracking | RegexOptions.CultureInvariant, Regex.InfiniteMatchTimeout);
            return null;
        }
        catch (RegexParseException invalid)
        {
            return SyntaxCause(pattern, invalid);
        }
        catch (NotSupportedException)
        {
            return UnsupportedPart(pattern) is { } part
                ? $"uses {part}, which is not supported."
                : "is too large. Use smaller repeat counts, or leave out the upper limit.";
        }
    }

    private static string SyntaxCause(string pattern, RegexParseException invalid) => invalid.Error switch
    {
        RegexParseError.QuantifierAfterNothing or RegexParseError.NestedQuantifiersNotParenthesized =>
            "has a quantifier with nothing to repeat. A pattern is a regular expression, not a glob: write .* for any text. "
            + "Possessive quantifiers are not supported.",
        RegexParseError.InvalidGroupingConstruct when pattern.Contains("(?P", StringComparison.Ordinal) =>
            "has a group in Python's syntax. Write (?<name>…) instead of (?P<name>…).",
        // The message starts with the translated pattern and an offset into it, which the author has not seen.
        _ => $"is not a valid regular expression. {invalid.Message.Split($" at offset {invalid.Offset}. ")[^1]}",
    };

    private static string? UnsupportedPart(string pattern) => PatternTokens.Of(pattern)
        .Select(token => token switch
        {
            "(?=" or "(?!" => "a lookahead",
            "(?<=" or "(?<!" => "a lookbehind",
            "(?>" => "an atomic group",
            "(?(" => "a conditional group",
            ['(', '?', '<' or '\'', .. var name] when name.Contains('-', StringComparison.Ordinal) => "a balancing group",
            @"\G" => @"the anchor \G",
            ['\\', 'k' or (>= '1' and <= '9')] => "a backreference",
            _ => null,
        })
        .FirstOrDefault(part => part is not null);

    /// <param name="Cause">The rest of a sentence about the pattern's fault; null if there is none.</param>
    private sealed record Compiled(string DotNet, string? Cause);
}
