namespace Approvals.Domain.Conditions;

/// <summary>
/// Evaluates the <c>matches</c> conditions of one request within a number of steps, so that the result does not depend on the load of the
/// machine. A cached transition costs no step, because the limits on conditions and request size already bound the characters to read.
/// </summary>
internal sealed class MatchBudget
{
    /// <summary>Less than the total, so that one expensive pattern leaves steps for the others.</summary>
    private const int MaxPatternSteps = 15_000_000;

    private const int MaxRequestSteps = 60_000_000;

    private readonly Dictionary<string, PatternMatcher?> matchers = new(StringComparer.Ordinal);
    private int steps;

    /// <param name="pattern">A pattern that has no error.</param>
    /// <param name="text">The text to search.</param>
    /// <returns>Null if the budget ended before the result was known.</returns>
    public bool? IsMatch(string pattern, string text)
    {
        if (steps >= MaxRequestSteps)
            return null;
        if (!matchers.TryGetValue(pattern, out var matcher))
            matcher = matchers[pattern] = PatternParser.Parse(SafePattern.ToDotNet(pattern)) is { } nodes ? new(nodes) : null;
        if (matcher is null)
            return null;
        var before = matcher.Steps;
        var isMatch = matcher.IsMatch(text, Math.Min(MaxPatternSteps, before + MaxRequestSteps - steps));
        steps += matcher.Steps - before;
        return isMatch;
    }
}
