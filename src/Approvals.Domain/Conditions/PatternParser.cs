using System.Globalization;
using System.Text.RegularExpressions;

namespace Approvals.Domain.Conditions;

/// <summary>Builds the automaton of a pattern by Thompson's construction. It relies on .NET to have checked the syntax.</summary>
internal sealed partial class PatternParser(string pattern)
{
    private const int MaxNodes = 30_000;

    private readonly List<PatternNode> nodes = [new(PatternNode.Match)];
    private readonly Dictionary<(string Atom, RegexOptions Options), CharacterSet> sets = [];
    private RegexOptions options;
    private int position;

    /// <summary>Adds the nodes of a part of the pattern in front of the node <paramref name="next"/>, and returns the first.</summary>
    private delegate int Part(int next);

    /// <returns>The nodes, of which the last is the start; null if the pattern is too large or has an unsupported construct.</returns>
    public static IReadOnlyList<PatternNode>? Parse(string pattern)
    {
        var parser = new PatternParser(pattern);
        try
        {
            parser.Add(new PatternNode(parser.ReadAlternatives()(PatternNode.Match)));
            return parser.nodes;
        }
        catch (Exception fault) when (fault is NotSupportedException or RegexParseException)
        {
            return null;
        }
    }

    private Part ReadAlternatives()
    {
        var first = ReadSequence();
        if (!Take('|'))
            return first;
        var rest = ReadAlternatives();
        return next => Add(new PatternNode(first(next)) { Other = rest(next) });
    }

    private Part ReadSequence()
    {
        var parts = new Stack<Part>();
        SkipBlanks();
        while (position < pattern.Length && pattern[position] is not ('|' or ')'))
        {
            var atom = ReadAtom();
            SkipBlanks();
            parts.Push(Take(Quantifier()) is { } quantifier ? Repeat(atom, quantifier) : atom);
        }

        return next => parts.Aggregate(next, (following, part) => part(following));
    }

    private Part ReadAtom()
    {
        if (Take('('))
            return ReadGroup();
        if (Take(Anchor()) is { } anchor)
        {
            var isMultiline = options.HasFlag(RegexOptions.Multiline);
            var letter = anchor.Value switch
            {
                "^" when !isMultiline => 'A',
                "$" when !isMultiline => 'Z',
                var written => written[^1],
            };
            return next => Add(new PatternNode(next) { Anchor = letter });
        }

        var set = pattern[position] == '['
            ? ReadClass()
            : SetOf(Take(EscapeOrDot())?.Value ?? Regex.Escape(pattern[position++].ToString()));
        return next => Add(new PatternNode(next) { Set = set });
    }

    private Part ReadGroup()
    {
        var outer = options;
        var start = Take(GroupStart()) ?? throw new NotSupportedException("The pattern has an unsupported group.");
        var isOn = true;
        foreach (var letter in start.Groups["options"].Value.ToUpperInvariant())
        {
            isOn = letter == '+' || (isOn && letter != '-');
            options = isOn ? options | OptionOf(letter) : options & ~OptionOf(letter);
        }

        // Options without a body apply to the rest of the enclosing group.
        if (start.Value.EndsWith(')'))
            return next => next;
        var body = ReadAlternatives();
        position++;
        options = outer;
        return body;
    }

    private static RegexOptions OptionOf(char letter) => letter switch
    {
        'I' => RegexOptions.IgnoreCase,
        'M' => RegexOptions.Multiline,
        'S' => RegexOptions.Singleline,
        'X' => RegexOptions.IgnorePatternWhitespace,
        _ => RegexOptions.None,
    };

    /// <summary>A class ends at the first bracket at which .NET accepts it.</summary>
    private CharacterSet ReadClass()
    {
        for (var end = pattern.IndexOf(']', position); end >= 0; end = pattern.IndexOf(']', end + 1))
        {
            if (TrySetOf(pattern[position..(end + 1)]) is not { } set)
                continue;
            position = end + 1;
            return set;
        }

        throw new NotSupportedException("The pattern has an unterminated class.");
    }

    private CharacterSet? TrySetOf(string atom)
    {
        try
        {
            return SetOf(atom);
        }
        catch (RegexParseException)
        {
            return null;
        }
    }

    private CharacterSet SetOf(string atom) =>
        sets.TryGetValue((atom, options), out var set) ? set : sets[(atom, options)] = new CharacterSet(atom, options);

    private Part Repeat(Part atom, Match quantifier)
    {
        // Whether a quantifier is lazy changes which text matches, but not whether any does.
        SkipBlanks();
        Take('?');
        SkipBlanks();
        var min = CountIn(quantifier, "min") ?? (quantifier.Value == "+" ? 1 : 0);
        var max = quantifier.Value is "*" or "+" || quantifier.Value.EndsWith(",}", StringComparison.Ordinal)
            ? (int?)null
            : CountIn(quantifier, "max") ?? CountIn(quantifier, "min") ?? 1;
        return next =>
        {
            var first = max is null ? Loop(atom, next) : next;
            for (var count = min; count < max; count++)
                first = Add(new PatternNode(atom(first)) { Other = next });
            for (var count = 0; count < min; count++)
                first = atom(Add(new PatternNode(first)));
            return first;
        };
    }

    private int Loop(Part atom, int next)
    {
        var loop = Add(new PatternNode(next));
        var body = atom(loop);
        nodes[loop] = new PatternNode(body) { Other = next };
        return loop;
    }

    private static int? CountIn(Match quantifier, string name) =>
        quantifier.Groups[name] is { Success: true } count ? int.Parse(count.ValueSpan, CultureInfo.InvariantCulture) : null;

    private int Add(PatternNode node)
    {
        if (nodes.Count >= MaxNodes)
            throw new NotSupportedException("The pattern is too large.");
        nodes.Add(node);
        return nodes.Count - 1;
    }

    private void SkipBlanks() => Take(options.HasFlag(RegexOptions.IgnorePatternWhitespace) ? CommentsAndSpaces() : Comments());

    private bool Take(char character)
    {
        if (position >= pattern.Length || pattern[position] != character)
            return false;
        position++;
        return true;
    }

    private Match? Take(Regex token)
    {
        if (token.Match(pattern, position) is not { Success: true } match)
            return null;
        position += match.Length;
        return match;
    }

    [GeneratedRegex(@"\G([*+?]|\{(?<min>[0-9]+)(,(?<max>[0-9]+)?)?\})", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Quantifier();

    [GeneratedRegex(@"\G([$^]|\\[AzZbB])", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Anchor();

    [GeneratedRegex(@"(?s)\G(\.|\\([pP]\{[^}]*\}|x..|u....|c.|[0-7]{1,3}|[^Gk]))", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex EscapeOrDot();

    [GeneratedRegex(@"\G(\?(<\w+>|'\w+'|(?<options>[imnsxIMNSX+-]*)[:)])|(?!\?))", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex GroupStart();

    [GeneratedRegex(@"\G(\(\?#[^)]*\))*", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Comments();

    [GeneratedRegex(@"\G(\(\?#[^)]*\)|[ \t\n\f\r]|#[^\n]*)*", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex CommentsAndSpaces();
}
