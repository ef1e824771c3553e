using System.Text.RegularExpressions;

namespace Approvals.Domain.Conditions;

/// <summary>
/// Compares the inputs of one vote with their patterns, and limits the total cost: some patterns read only about 150,000 characters in a
/// second.
/// </summary>
internal sealed class PatternBudget
{
    /// <summary>The most characters in all comparisons together. A text that is compared with two patterns counts twice.</summary>
    private const int MaxCharacters = 20_000;

    private int left = MaxCharacters;

    /// <summary>True if the pattern matches a part of the text.</summary>
    /// <exception cref="RegexMatchTimeoutException">The match needs too many steps, or the texts are too long altogether.</exception>
    public bool IsMatch(string pattern, string text)
    {
        if (text.Length > left)
            throw new RegexMatchTimeoutException($"Pattern matching is limited to {MaxCharacters} characters in total.");
        // Nothing is left after a match that takes too long, so that several of them cannot hold an actor up for many seconds.
        (left, var rest) = (0, left - text.Length);
        var isMatch = SafePattern.IsMatch(pattern, text);
        left = rest;
        return isMatch;
    }
}
