namespace Approvals.Domain.Conditions;

/// <summary>A node of a pattern's nondeterministic automaton. A node with neither a set nor an anchor is a branch.</summary>
/// <param name="Next">The index of the following node.</param>
internal sealed record PatternNode(int Next)
{
    /// <summary>The index of the node at which the pattern has matched.</summary>
    public const int Match = 0;

    /// <summary>The index of a branch's second following node.</summary>
    public int? Other { get; init; }

    /// <summary>The characters that this node consumes.</summary>
    public CharacterSet? Set { get; init; }

    /// <summary>The letter of <c>\A</c>, <c>\z</c>, <c>\Z</c>, <c>\b</c> or <c>\B</c>, or a multiline <c>^</c> or <c>$</c>.</summary>
    public char? Anchor { get; init; }
}
