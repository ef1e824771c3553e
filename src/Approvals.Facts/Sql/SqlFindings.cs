using System.Globalization;
using Approvals.Common.Text;
using Approvals.Facts.Artifacts;

namespace Approvals.Facts.Sql;

/// <summary>Turns the statements of a SQL text into a warning, a note and marks.</summary>
internal static class SqlFindings
{
    private const int MaxLabel = 80;

    /// <summary>Adds the findings to an artifact whose only block displays the text line by line.</summary>
    /// <param name="counts">Says whether the statements on a line count; null if all do.</param>
    public static Artifact AddTo(Artifact artifact, string text, IEnumerable<SqlStatement> statements, Func<int, bool>? counts = null)
    {
        var counted = new List<SqlStatement>();
        var marks = new List<ArtifactMark>();
        var line = 1;
        var next = 0;
        foreach (var statement in statements)
        {
            line += text.AsSpan(next..statement.Start).Count('\n');
            next = statement.Start;
            if (counts?.Invoke(line) == false)
                continue;
            counted.Add(statement);
            if (statement.IsDestructive)
                marks.Add(new ArtifactMark(LabelAt(text, statement.Start), 0, line, IsDangerous: true));
        }

        return artifact with
        {
            Statements = counted,
            Warnings = [.. WarningsAbout(counted), .. artifact.Warnings],
            Notes = [.. NotesAbout(counted), .. artifact.Notes],
            Marks = [.. artifact.Marks, .. marks],
        };
    }

    /// <summary>Adds the findings for the added lines of an artifact whose only block is the diff of a SQL file.</summary>
    /// <param name="firstLine">The index of the first line after the file's headers.</param>
    public static Artifact AddToDiff(Artifact diff, int firstLine)
    {
        var lines = diff.Blocks[0].Text.Split('\n');
        var present = lines.Select((line, index) => index >= firstLine && line is ['+' or ' ', ..] ? line[1..] + "\n" : "\n").ToArray();
        var statements = new List<SqlStatement>();
        var offset = 0;
        // Each hunk is read separately, because it can end inside a string or a comment.
        for (var start = 0; start < lines.Length;)
        {
            var end = Array.FindIndex(lines, start + 1, line => line is ['@', '@', ..]) is >= 0 and var found ? found : lines.Length;
            var hunk = string.Concat(present[start..end]);
            var lastEnd = hunk.LastIndexOf(';');
            foreach (var statement in SqlScript.Of(hunk).Statements)
            {
                // The WHERE clause of an unfinished statement can follow the hunk.
                var updatesEveryRow = statement.UpdatesEveryRow && statement.Start < lastEnd;
                statements.Add(statement with { Start = offset + statement.Start, UpdatesEveryRow = updatesEveryRow });
            }

            offset += hunk.Length;
            start = end;
        }

        var result = AddTo(diff, string.Concat(present), statements, line => lines[line - 1] is ['+', ..]);
        return result.Statements.Any(statement => statement.IsDestructive)
            ? result with { Blocks = [result.Blocks[0] with { IsDangerous = true }] }
            : result;
    }

    public static string[] WarningsAbout(IReadOnlyList<SqlStatement> statements)
    {
        var removals = Count(statements.Select(statement => statement.Keyword).Where(SqlStatement.IsDestructiveKeyword));
        var updates = statements.Count(statement => statement.UpdatesEveryRow);
        return updates == 0 ? removals : [.. removals, $"Updates every row: {Quantity.Of(updates, "UPDATE statement")} without WHERE"];
    }

    public static string[] NotesAbout(IReadOnlyList<SqlStatement> statements) =>
        Count(statements.Where(statement => !statement.IsDestructive).Select(statement => statement.Keyword));

    /// <summary>Such as <c>Contains 2 DROP and 1 DELETE statement</c>.</summary>
    private static string[] Count(IEnumerable<string> keywords)
    {
        var counts = keywords.CountBy(keyword => keyword, StringComparer.Ordinal).ToList();
        var parts = counts.ConvertAll(count => string.Create(CultureInfo.InvariantCulture, $"{count.Value:N0} {count.Key}"));
        return counts switch
        {
            [] => [],
            [var only] => [$"Contains {Quantity.Of(only.Value, only.Key + " statement")}"],
            _ => [$"Contains {string.Join(", ", parts[..^1])} and {parts[^1]} {(counts[^1].Value == 1 ? "statement" : "statements")}"],
        };
    }

    /// <summary>The part of the statement that is on the keyword's line.</summary>
    private static string LabelAt(string text, int keyword)
    {
        var before = text.AsSpan(Math.Max(0, keyword - MaxLabel / 2)..keyword);
        var boundary = before.LastIndexOfAny(";\r\n");
        var start = boundary >= 0 || keyword == before.Length ? keyword - before.Length + boundary + 1 : keyword;
        var label = text.AsSpan(start, Math.Min(MaxLabel, text.Length - start));
        if (label.IndexOfAny(";\r\n") is >= 0 and var end)
            return label[..end].Trim().ToString();
        if (start + label.Length == text.Length)
            return label.Trim().ToString();
        return $"{label[..^(char.IsHighSurrogate(label[^1]) ? 1 : 0)].Trim()}…";
    }
}
