namespace Approvals.Domain.Conditions;

/// <summary>Answers questions about all texts that a valid pattern matches.</summary>
internal sealed class PatternShape(string pattern)
{
    private readonly IReadOnlyList<PatternNode> nodes = PatternParser.Parse(SafePattern.ToDotNet(pattern)) ?? [];

    /// <summary>True if every match begins at the start of the text.</summary>
    public bool IsAnchoredAtStart => !CanMatchWithout(node => node.Anchor == 'A');

    /// <summary>True if every match reaches the end of the text, or a line feed that ends the text.</summary>
    public bool IsAnchoredAtEnd => !CanMatchWithout(node => node.Anchor is 'z' or 'Z');

    /// <summary>True if the pattern can match without reading a character or passing an anchor.</summary>
    public bool MatchesEverything => nodes.Count > 0 && CanMatchWithout(node => node.Set is not null || node.Anchor is not null);

    /// <summary>True if a dot, class or escape accepts all of these characters. A literal character does not count.</summary>
    public bool HasWildcardFor(string characters) => nodes.Select(node => node.Set).OfType<CharacterSet>().Distinct()
        .Any(set => characters.All(character => Contains(set, character)) && AsciiCharactersIn(set).Skip(1).Any());

    private static IEnumerable<int> AsciiCharactersIn(CharacterSet set) =>
        Enumerable.Range(0, 128).Where(code => Contains(set, (char)code));

    private static bool Contains(CharacterSet set, char character)
    {
        var steps = 0;
        return set.Contains(character, ref steps);
    }

    /// <summary>A pattern that is too large to analyze can match in any way.</summary>
    private bool CanMatchWithout(Func<PatternNode, bool> isBlocked)
    {
        if (nodes.Count == 0)
            return true;
        var seen = new HashSet<int>();
        var open = new Stack<int>([nodes.Count - 1]);
        while (open.TryPop(out var index))
        {
            if (index == PatternNode.Match)
                return true;
            if (!seen.Add(index) || isBlocked(nodes[index]))
                continue;
            open.Push(nodes[index].Next);
            if (nodes[index].Other is { } other)
                open.Push(other);
        }

        return false;
    }
}
