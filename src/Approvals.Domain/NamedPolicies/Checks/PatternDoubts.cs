using System.Text.RegularExpressions;
using Approvals.Domain.Conditions;

namespace Approvals.Domain.NamedPolicies.Checks;

/// <summary>Finds the parts of a valid pattern that mean something else in grep or in a glob.</summary>
internal static partial class PatternDoubts
{
    private const RegexOptions Explicit = RegexOptions.ExplicitCapture;

    public static Doubt? In(PolicyLeaf leaf, string written)
    {
        var pattern = SafePattern.ToDotNet(written);
        var tokens = PatternTokens.Of(pattern);
        if (LeftoverClass().IsMatch(pattern))
            return new Doubt("has a POSIX class that is read as single characters", @"Write it as [[:space:]] or [[:digit:]], or use \b.");
        if (tokens.Any(token => token is @"\<" or @"\>"))
            return new Doubt(@"has a \< or \> that is not next to a word", @"Write \b for a boundary, or < and > without a backslash.");
        if (BasicSyntax().IsMatch(pattern))
            return new Doubt("has a count or alternative that is plain text", "Write (a|b) and {0,3} unescaped, and [|] for a pipe.");
        if (written is ['%', _, .., '%'])
            return new Doubt("looks like a LIKE pattern, but % is plain text", "Remove both % signs. A pattern matches anywhere.");
        if (DoubleEscape().IsMatch(written))
            return new Doubt("matches a backslash and a letter, because it is escaped twice", "Remove one backslash of each pair.");
        if (new PatternShape(written).MatchesEverything)
            return new Doubt("matches every string", "Remove the empty alternative, or anchor the pattern with ^ and $.");
        if (LooksLikeGlob(tokens))
            return new Doubt("looks like a glob, but * only repeats the character before it", @"Write .* for any text, or \* for a star.");
        if (!leaf.RelaxesIfTrue && leaf.Kind == ValueKind.Sql && StopsAtLineEnd().IsMatch(pattern))
            return new Doubt("overlooks a statement of several lines, because . matches no line break", "Start the pattern with (?s).");
        return !leaf.RelaxesIfTrue && leaf.Kind is ValueKind.Command or ValueKind.Sql && OverlooksLines(tokens)
            ? new Doubt("overlooks other lines, because ^ and $ match only at the ends of the whole value", "Start the pattern with (?m).")
            : null;
    }

    /// <summary>Repeating the last character has no effect on a search, and <c>/*</c> is rarely meant to repeat a slash.</summary>
    private static bool LooksLikeGlob(string[] tokens) => tokens is [.., [not ('.' or ')' or ' ')], "*"]
        || tokens.Zip(tokens.Skip(1), tokens.Skip(2)).Any(three => three is ("/", "*", "/" or "." or @"\."));

    private static bool OverlooksLines(string[] tokens)
    {
        if (tokens.Any(token => MultilineOption().IsMatch(token)))
            return false;
        return tokens.Index().Any(token => token.Item is "^" or "$" && !HasLineFeedAlternative(tokens, token.Index));
    }

    /// <summary>True for an anchor in a group such as <c>(^|\s)</c>, which also matches between two lines.</summary>
    private static bool HasLineFeedAlternative(string[] tokens, int anchor)
    {
        var start = Array.FindLastIndex(tokens, anchor, token => PatternTokens.IsGroupStart(token) || token == ")");
        var end = Array.FindIndex(tokens, anchor, token => PatternTokens.IsGroupStart(token) || token == ")");
        if (start < 0 || end < 0 || tokens[start] == ")" || tokens[end] != ")")
            return false;
        var others = string.Concat(tokens[(start + 1)..end].Select(token => token is "^" or "$" ? "x" : token));
        return new MatchBudget().IsMatch($@"\A(?:{others})\z", "\n") == true;
    }

    [GeneratedRegex(@"\[:\^?(\w+|[<>]):\]|\[\[[.=].[.=]\]", Explicit, Timeout.Infinite)]
    private static partial Regex LeftoverClass();

    [GeneratedRegex(@"\\\{[0-9]+(,[0-9]*)?\\\}|(?<!\\)\{,[0-9]+\}|\\\([\w -]+(\\\|[\w -]+)+\\\)|\w\\\|\w", Explicit, Timeout.Infinite)]
    private static partial Regex BasicSyntax();

    [GeneratedRegex(@"(?<!\\)\\\\(b\w+\\\\b|[sdw][*+])", Explicit, Timeout.Infinite)]
    private static partial Regex DoubleEscape();

    [GeneratedRegex(@"\A(?!\(\?[imnx]*s).*\w(\\b)?\.[*+](\\b)?\w", Explicit, Timeout.Infinite)]
    private static partial Regex StopsAtLineEnd();

    [GeneratedRegex(@"\A\(\?[insx]*m", Explicit, Timeout.Infinite)]
    private static partial Regex MultilineOption();
}
