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
    private static readonly ConcurrentDictionary<string, bool> Validity = new(StringComparer.Ordinal);

    /// <summary>True if the pattern is short enough and can be evaluated without backtracking.</summary>
    public static bool IsValid(string pattern)
    {
        if (pattern.Length > MaxLength)
            return false;
        if (Validity.Count >= MaxCached)
            Validity.Clear();
        return Validity.GetOrAdd(pattern, Compiles);
    }

    /// <summary>True if the pattern matches a part of the text.</summary>
    /// <exception cref="RegexMatchTimeoutException">The match needs more steps than <see cref="MatchBudget"/> allows.</exception>
    public static bool IsMatch(string pattern, string text) =>
        new MatchBudget().IsMatch(pattern, text) ?? throw new RegexMatchTimeoutException("The match needs too many steps.");

    private static bool Compiles(string pattern)
    {
        try
        {
            return new Regex(pattern, RegexOptions.NonBacktracking | RegexOptions.CultureInvariant, Regex.InfiniteMatchTimeout) is not null;
        }
        catch (Exception invalid) when (invalid is ArgumentException or NotSupportedException)
        {
            // NotSupportedException: look-arounds and back-references cannot be evaluated without backtracking, or the automaton is too large.
            return false;
        }
    }
}
