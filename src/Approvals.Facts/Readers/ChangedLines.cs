using System.Globalization;
using System.Text.RegularExpressions;
using Approvals.Common.Text;
using Approvals.Facts.Artifacts;

namespace Approvals.Facts.Readers;

/// <summary>
/// Colors and indexes the lines of any tool's output that start with <c>+</c>, <c>-</c> or <c>~</c>. It knows no format, and changes
/// no text.
/// </summary>
internal static partial class ChangedLines
{
    private const int MaxMarks = 2_000;
    private const int MaxLabel = 120;

    /// <summary>Only the start of a line is examined, so that the work is bounded.</summary>
    private const int MaxExamined = 400;

    /// <summary>True for a summary such as <c>1 to destroy</c>.</summary>
    public static bool HasDestructiveCount(string text) => DestructiveCount().IsMatch(text);

    /// <param name="artifact">Shows <paramref name="text"/> as its only block.</param>
    public static Artifact AddTo(Artifact artifact, string text, WorkBudget budget)
    {
        var lines = text.Split('\n');
        var kinds = KindsOf(lines);
        UnmarkEmptyChanges(lines, kinds);
        var output = new SpanWriter(budget);
        var marks = new List<ArtifactMark>();
        foreach (var (index, line) in lines.Index())
        {
            output.Write(kinds[index], index + 1 < lines.Length ? line + "\n" : line);
            var isDangerous = IsDestructive(StartOf(line), kinds[index]);
            var startsChange = kinds[index] != SpanKind.Plain && (index == 0 || kinds[index - 1] == SpanKind.Plain);
            if (isDangerous || (startsChange && marks.Count < MaxMarks))
                marks.Add(new ArtifactMark(LabelOf(line), 0, index + 1, isDangerous));
        }

        return artifact with
        {
            Blocks = [output.ToBlock()],
            Warnings = [.. artifact.Warnings, .. WarningsOf(text, marks.Count(mark => mark.IsDangerous))],
            Notes = [.. artifact.Notes, .. NotesOf(kinds)],
            Marks = [.. artifact.Marks, .. marks],
        };
    }

    /// <summary>
    /// A text whose only markers are hyphens is a list. If the markers are in the first column, an indented hyphen belongs to the content.
    /// </summary>
    private static SpanKind[] KindsOf(string[] lines)
    {
        var markers = Array.ConvertAll(lines, line => Marker().Match(StartOf(line)).Groups["marker"]);
        var isList = markers.All(marker => marker.Value is "" or "-");
        if (isList && !lines.Select(StartOf).Any(ReportsRemoval))
            return new SpanKind[lines.Length];
        var isFirstColumn = markers.Any(marker => marker is { Index: 0, Length: 1 })
            && !markers.Any(marker => marker is { Index: > 0, Value: not "-" });
        return Array.ConvertAll(markers, marker => (isFirstColumn && marker.Index > 0 ? "" : marker.Value) switch
        {
            "" => SpanKind.Plain,
            "+" or "++" => SpanKind.Added,
            "-" or "--" => SpanKind.Removed,
            _ => SpanKind.Changed,
        });
    }

    /// <summary>Consecutive markers without any text are no change. Helm writes a missing object as one empty line.</summary>
    private static void UnmarkEmptyChanges(string[] lines, SpanKind[] kinds)
    {
        var start = 0;
        for (var end = 1; end <= lines.Length; end++)
        {
            if (end < lines.Length && kinds[end] == kinds[start])
                continue;
            if (Array.TrueForAll(lines[start..end], line => line.AsSpan().Trim() is "+" or "-"))
                Array.Fill(kinds, SpanKind.Plain, start, end - start);
            start = end;
        }
    }

    private static bool ReportsRemoval(string line) =>
        HasDestructiveCount(line) || DestructivePhrase().IsMatch(line) || DestructiveRow().IsMatch(line);

    private static bool IsDestructive(string line, SpanKind kind)
    {
        if (DestructivePhrase().IsMatch(line))
            return true;
        var namesNoTarget = HasDestructiveCount(line) || Legend().IsMatch(line);
        return kind is SpanKind.Removed or SpanKind.Changed && DestructiveVerb().IsMatch(line) && !namesNoTarget;
    }

    private static IEnumerable<string> WarningsOf(string text, int destructiveLines)
    {
        var counts = DestructiveCount().Matches(text).Select(count => count.Value).Distinct(StringComparer.Ordinal).Take(3).ToList();
        if (counts.Count > 0)
            yield return $"Reports {string.Join(", ", counts)}";
        else if (destructiveLines > 0)
            yield return $"Mentions a removal or replacement on {Quantity.Of(destructiveLines, "line")}";
    }

    private static IEnumerable<string> NotesOf(SpanKind[] kinds)
    {
        (SpanKind Kind, string Name)[] names = [(SpanKind.Added, "added"), (SpanKind.Removed, "removed"), (SpanKind.Changed, "modified")];
        var counts = names.Select(name => (name.Name, Count: kinds.Count(kind => kind == name.Kind)))
            .Where(kind => kind.Count > 0).ToList();
        var parts = counts.Select(kind => string.Create(CultureInfo.InvariantCulture, $"{kind.Count:N0} {kind.Name}"));
        if (counts.Count > 0)
            yield return $"{Quantity.Of(counts.Sum(kind => kind.Count), "marked line")}: {string.Join(", ", parts)}";
    }

    private static string StartOf(string line) => line.Length > MaxExamined ? line[..MaxExamined] : line;

    private static string LabelOf(string line) =>
        Shortened.Of(string.Join(' ', StartOf(line).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)), MaxLabel);

    /// <summary>A marker can stand in brackets, and after the branches of a tree. It can touch the text only in the first column.</summary>
    [GeneratedRegex(
        @"\A([\s│├└─]*(\[(?<marker>[-+~])\]|(?<marker>-/\+|\+/-|\+-|\+\+|--(?=\s\s)|[-+~])(?=\s|\z)|(?<marker>\+-|\+\+)(?=[a-z]))"
        + @"|(?<marker>[-+~])(?![-+~]))",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex Marker();

    [GeneratedRegex(@"(?<![\w.,])[1-9][0-9,]{0,9} to (destroy|delete|remove|replace)\b", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex DestructiveCount();

    [GeneratedRegex(
        @"\b((will|must) be (destroyed|deleted|removed|replaced)|ha(s|ve) been (removed|deleted):|new resource required"
        + @"|forces (replacement|new resource)|requires replacement|may (cause replacement|be replaced)|DELETED\s*\z)",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex DestructivePhrase();

    /// <summary>The verb must stand alone, as in a column of a table, and not be the name of an attribute.</summary>
    [GeneratedRegex(
        @"(?<![^\s(])(delete|destroy|replace|remove)(?![^\s)])(?!\s*=)",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant,
        Timeout.Infinite)]
    private static partial Regex DestructiveVerb();

    /// <summary>A row of a table whose first column is the verb. In a list item, a single space follows the verb.</summary>
    [GeneratedRegex(
        @"\A\s*- (delete|destroy|replace|remove)\s\s+\S",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant,
        Timeout.Infinite)]
    private static partial Regex DestructiveRow();

    /// <summary>A line that only explains a marker.</summary>
    [GeneratedRegex(
        @"\A\s*(- destroy|-/\+ destroy and then create replacement|\+/- create replacement and then destroy)\s*\z",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex Legend();
}
