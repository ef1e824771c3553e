using F23.StringSimilarity;

namespace Approvals.Common.Text;

/// <summary>Finds the known name that is most similar to a misspelt name.</summary>
public static class Nearest
{
    private const int MaxLength = 60;

    /// <summary>Shorter names are parts of too many others.</summary>
    private const int LeastPart = 3;

    /// <summary>Returns <c>, did you mean NAME?</c>, or a full stop when no known name is similar enough.</summary>
    public static string Hint(string name, IEnumerable<string> known) => Of(name, known) is { } meant ? $", did you mean {meant}?" : ".";

    public static string? Of(string name, IEnumerable<string> known)
    {
        if (name.Length is 0 or > MaxLength)
            return null;
        List<string> words = [.. known];
        // People leave out the first or the last part of a name, as in minApprovers or workflow.
        // Then another name may have fewer different letters.
        if (name.Length >= LeastPart && words.Where(word => IsPart(name, word)).MinBy(word => word.Length) is { } whole)
            return whole;
        var lower = name.ToLowerInvariant();
        var (meant, distance) = words.Select(word => (Word: word, Distance: Distance(lower, word.ToLowerInvariant())))
            .DefaultIfEmpty((Word: "", Distance: int.MaxValue)).MinBy(candidate => candidate.Distance);
        return distance <= Math.Max(1, name.Length / 3) ? meant : null;
    }

    private static bool IsPart(string name, string word) =>
        word.StartsWith(name, StringComparison.OrdinalIgnoreCase) || word.EndsWith(name, StringComparison.OrdinalIgnoreCase);

    /// <summary>The number of letters to add, remove, replace or swap with their neighbour.</summary>
    public static int Distance(string a, string b) => (int)new OptimalStringAlignment().Distance(a, b);
}
