using System.Runtime.InteropServices;
using System.Text.RegularExpressions;

namespace Approvals.Domain.Conditions;

/// <summary>Searches texts with a pattern's automaton, caches the transitions that it has computed, and counts its steps.</summary>
/// <remarks>
/// The non-backtracking engine of .NET 10 cannot be bounded. Its timeout does not stop <c>(a[ab]{0,40}){40}c</c> in time. With a finite
/// timeout, it also misses matches that span the 100,000th character, and matches of patterns with many states.
/// </remarks>
internal sealed class PatternMatcher(IReadOnlyList<PatternNode> nodes)
{
    private const int MaxStates = 2_000;
    private const int MaxOtherTransitions = 20_000;
    private const int StepsPerTransition = 10;
    private const int Ascii = 128;

    /// <summary>Two symbols besides the characters: a line feed at the end of the text, and the end itself.</summary>
    private const int FinalNewline = char.MaxValue + 1;
    private const int End = char.MaxValue + 2;

    /// <summary>The kinds of previous character that anchors distinguish.</summary>
    private const char AfterNothing = '^';
    private const char AfterNewline = '\n';
    private const char AfterWord = 'w';
    private const char AfterOther = ' ';

    private readonly State matched = new("", null);
    private readonly CharacterSet words = new(@"\b", RegexOptions.None);
    private readonly Dictionary<string, State> states = new(StringComparer.Ordinal);
    private readonly Dictionary<(State From, int Symbol), State> otherTransitions = [];
    private readonly int[] visitedIn = new int[nodes.Count];
    private readonly Stack<int> open = new();
    private readonly List<char> reached = [];
    private int round;
    private int steps;

    public int Steps => steps;

    /// <returns>Null if <see cref="Steps"/> reached the limit first.</returns>
    public bool? IsMatch(string text, int maxSteps)
    {
        var state = StateOf($"{AfterNothing}");
        for (var at = 0; at <= text.Length; at++)
        {
            var symbol = at == text.Length ? End : at == text.Length - 1 && text[at] == '\n' ? FinalNewline : text[at];
            var next = symbol < Ascii ? state.Transitions?[symbol] : otherTransitions.GetValueOrDefault((state, symbol));
            if (next is null && steps >= maxSteps)
                return null;
            state = next ?? Remember(state, symbol, Follow(state, symbol));
            if (state == matched)
                return true;
        }

        return false;
    }

    private State Follow(State state, int symbol)
    {
        var character = symbol == FinalNewline ? '\n' : (char)symbol;
        var isWord = symbol != End && words.Contains(character, ref steps);
        steps += StepsPerTransition;
        round++;
        reached.Clear();
        open.Clear();
        // A match can begin at any position.
        open.Push(nodes.Count - 1);
        foreach (var index in state.Key.AsSpan(1))
            open.Push(index);
        while (open.TryPop(out var index))
        {
            steps++;
            if (index == PatternNode.Match)
                return matched;
            if (visitedIn[index] == round)
                continue;
            visitedIn[index] = round;
            var node = nodes[index];
            if (node.Set is null && (node.Anchor is not { } anchor || Holds(anchor, state.Key[0], symbol, isWord)))
                open.Push(node.Next);
            else if (symbol != End && node.Set?.Contains(character, ref steps) == true)
                reached.Add((char)node.Next);
            if (node.Other is { } other)
                open.Push(other);
        }

        steps += reached.Count;
        reached.Sort();
        reached.Insert(0, isWord ? AfterWord : character == '\n' ? AfterNewline : AfterOther);
        return StateOf(new string(CollectionsMarshal.AsSpan(reached)));
    }

    private static bool Holds(char anchor, char previous, int symbol, bool isWord) => anchor switch
    {
        'A' => previous == AfterNothing,
        '^' => previous is AfterNothing or AfterNewline,
        'z' => symbol == End,
        'Z' => symbol is End or FinalNewline,
        '$' => symbol is End or FinalNewline or '\n',
        'b' => isWord != (previous == AfterWord),
        _ => isWord == (previous == AfterWord),
    };

    private State StateOf(string key) => states.GetValueOrDefault(key)
        ?? (states.Count < MaxStates ? states[key] = new State(key, new State?[Ascii]) : new State(key, null));

    private State Remember(State from, int symbol, State to)
    {
        if (from.Transitions is null || (to.Transitions is null && to != matched))
            return to;
        if (symbol < Ascii)
            from.Transitions[symbol] = to;
        else if (otherTransitions.Count < MaxOtherTransitions)
            otherTransitions[(from, symbol)] = to;
        return to;
    }

    /// <param name="key">The kind of the previous character, followed by the sorted indexes of the active nodes.</param>
    /// <param name="transitions">The following state for each ASCII character; null if this state is not cached.</param>
    private sealed class State(string key, State?[]? transitions)
    {
        public string Key => key;

        public State?[]? Transitions => transitions;
    }
}
