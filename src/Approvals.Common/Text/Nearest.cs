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
    public static int Distance(string a, string b)
    {
        var rows = new int[a.Length + 1, b.Length + 1];
        for (var i = 0; i <= a.Length; i++)
            rows[i, 0] = i;
        for (var j = 0; j <= b.Length; j++)
            rows[0, j] = j;
        for (var i = 1; i <= a.Length; i++)
        {
            for (var j = 1; j <= b.Length; j++)
            {
                var least = Math.Min(Math.Min(rows[i - 1, j], rows[i, j - 1]) + 1, rows[i - 1, j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1));
                if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
                    least = Math.Min(least, rows[i - 2, j - 2] + 1);
                rows[i, j] = least;
            }
        }

        return rows[a.Length, b.Length];
    }
}
