using System.Globalization;
using System.Text.RegularExpressions;
using Approvals.Common.Text;
using Approvals.Facts.Artifacts;
using Approvals.Facts.Diffs;
using Approvals.Facts.Sql;

namespace Approvals.Facts.Readers;

/// <summary>
/// Reads a unified diff, as <c>diff -u</c>, <c>git diff</c>, <c>git show</c> and <c>git format-patch</c> write it. The blocks contain every line of
/// the input, in order. The only change is a visible carriage return where line endings change.
/// </summary>
internal sealed partial class PatchReader
{
    private const string GitHeader = "diff --git ";
    private const int MaxNamedObjects = 3;

    private readonly string[] lines;
    private readonly WorkBudget budget;
    private readonly List<Artifact> parts = [];
    private readonly List<PatchedFile> files = [];

    /// <summary>The kinds of the lines that have been read since the last block ended.</summary>
    private readonly List<SpanKind> kinds = [];

    private int next;

    private PatchReader(string text, WorkBudget budget)
    {
        lines = text.Split('\n');
        this.budget = budget;
    }

    private bool HasLine => next < lines.Length - (lines[^1].Length == 0 ? 1 : 0);

    private string Line => LineAt(next);

    private bool IsAtNames => StartsWith("--- ") && LineAt(next + 1).StartsWith("+++ ", StringComparison.Ordinal);

    /// <returns>
    /// Null if the text has no diff. If it also has other lines, plain text with the warnings of the diff.
    /// </returns>
    public static Artifact? Read(string text, WorkBudget budget) =>
        text.Contains(GitHeader, StringComparison.Ordinal) || text.Contains("\n+++ ", StringComparison.Ordinal)
            ? new PatchReader(text, budget).Read(text)
            : null;

    private Artifact? Read(string text)
    {
        var isWhole = true;
        while (HasLine)
        {
            if (CommitStart().IsMatch(Line))
                ReadCommitHeader();
            else
                isWhole &= ReadFile();
        }

        if (files.Count == 0)
            return null;
        var diff = ArtifactParts.Join(ArtifactKind.Diff, parts);
        var endings = files.Count(file => file.NewLineEnding is not null);
        diff = diff with
        {
            Warnings = [.. FileWarnings(), .. diff.Warnings],
            Notes = endings > 0 ? [$"Changes line endings in {Quantity.Of(endings, "file")}", .. diff.Notes] : diff.Notes,
        };
        return isWhole
            ? diff with { Summary = Summary() }
            : diff with
            {
                Kind = ArtifactKind.Text,
                Blocks = [ArtifactBlock.Verbatim(text)],
                Marks = [.. ArtifactParts.MarksInOneBlock(diff)],
            };
    }

    private string Summary()
    {
        (int Count, string Text)[] changes =
        [
            (files.Count(file => file.IsDeleted), "deleted"),
            (files.Count(file => file.IsRenamed), "renamed"),
            (files.Count(file => file.ChangesMode), "with mode changes"),
            (files.Count(file => file.IsBinary), "binary"),
        ];
        var notes = string.Join(", ", changes.Where(change => change.Count > 0)
            .Select(change => string.Create(CultureInfo.InvariantCulture, $"{change.Count:N0} {change.Text}")));
        var noun = files.TrueForAll(file => file.IsObject) ? "object" : "file";
        return $"{Quantity.Of(files.Count, noun)} changed{(notes.Length > 0 ? $" ({notes})" : "")}, "
            + $"{Quantity.Of(files.Sum(file => file.Added), "insertion")}, {Quantity.Of(files.Sum(file => file.Removed), "deletion")}";
    }

    private IEnumerable<string> FileWarnings()
    {
        if (files.FindAll(file => file.IsDeleted && file.IsObject) is { Count: > 0 } objects)
        {
            var names = objects.Take(MaxNamedObjects).Select(file => file.Name is { Length: > 120 } name ? name[..120] + "…" : file.Name);
            var more = objects.Count > MaxNamedObjects ? $" and {objects.Count - MaxNamedObjects} more" : "";
            yield return $"Deletes {Quantity.Of(objects.Count, "object")}: {string.Join(", ", names)}{more}";
        }

        if (files.Count(file => file.IsDeleted && !file.IsObject) is > 0 and var deleted)
            yield return $"Deletes {Quantity.Of(deleted, "file")}";
        if (files.Count(file => file.IsBinary && !file.IsDeleted) is > 0 and var binary)
            yield return $"Changes {Quantity.Of(binary, "binary file")}";
    }

    private void ReadCommitHeader()
    {
        // Git also applies a plain diff inside a commit message, so any file header ends the message.
        do
            Take(SpanKind.Plain);
        while (HasLine && !StartsWith("diff -") && !IsAtNames);
        parts.Add(new Artifact(ArtifactKind.Diff, [EndBlock(marksEndings: false) with { Heading = "Commit" }]));
    }

    /// <returns>False if the lines are not a complete diff of a file. At least one line is read in any case.</returns>
    private bool ReadFile()
    {
        var file = new PatchedFile();
        var isGit = StartsWith(GitHeader);
        if (isGit)
        {
            file.ReadGitNames(Line[GitHeader.Length..]);
            do
                Take(SpanKind.Note);
            while (file.ReadHeader(Line));
        }
        else
        {
            while (OtherHeader().IsMatch(Line))
                Take(SpanKind.Note);
        }

        var isRead = IsAtNames ? ReadHunks(file) : isGit;
        if (isRead && isGit)
            ReadBinary(file);
        if (!file.HasName)
        {
            while (HasLine && (kinds.Count == 0 || !StartsWith("diff ") && !IsAtNames))
                Take(SpanKind.Plain);
            parts.Add(new Artifact(ArtifactKind.Text, [EndBlock(marksEndings: false)]));
            return false;
        }

        ReadTrailer();
        files.Add(file);
        parts.Add(EndFile(file));
        return isRead;
    }

    private Artifact EndFile(PatchedFile file)
    {
        var start = next - kinds.Count;
        var firstHunk = Array.FindIndex(lines, start, kinds.Count, line => line is ['@', '@', ..]);
        var ended = Enumerable.Range(start, kinds.Count)
            .Where(at => kinds[at - start] != SpanKind.Note && at + 1 < lines.Length && lines[at + 1] is not ['\\', ..]);
        file.NewLineEnding = LineEndings.ChangeIn([.. ended.Select(at => lines[at])]);
        var block = EndBlock(marksEndings: file.NewLineEnding is not null) with { Heading = file.Heading, IsDangerous = file.IsDeleted };
        var part = new Artifact(ArtifactKind.Diff, [block])
        {
            Marks = file.IsDeleted ? [new ArtifactMark($"Deletes {file.Name}", 0, 1, IsDangerous: true)] : [],
        };
        return firstHunk >= 0 && new ValueOrigin(file.Name ?? "").IsSql ? SqlFindings.AddToDiff(part, firstHunk - start) : part;
    }

    private bool ReadHunks(PatchedFile file)
    {
        file.ReadNames(DiffFileName.Parse(Line[4..]), DiffFileName.Parse(LineAt(next + 1)[4..]));
        Take(SpanKind.Note);
        Take(SpanKind.Note);
        var hunks = 0;
        for (; Hunk().Match(Line) is { Success: true } hunk; hunks++)
        {
            file.ReadHunk(hunk.Value);
            Take(SpanKind.Note);
            // Only the counts distinguish the lines of a hunk from the next file's header.
            var (before, after) = (CountOf(hunk.Groups["before"]), CountOf(hunk.Groups["after"]));
            while (before > 0 || after > 0 || StartsWith("\\ "))
            {
                var kind = Line switch { ['+', ..] => SpanKind.Added, ['-', ..] => SpanKind.Removed, ['\\', ..] => SpanKind.Note, "" or [' ', ..] => SpanKind.Plain, _ => (SpanKind?)null };
                before -= kind is SpanKind.Plain or SpanKind.Removed ? 1 : 0;
                after -= kind is SpanKind.Plain or SpanKind.Added ? 1 : 0;
                if (!HasLine || kind is null || before < 0 || after < 0)
                    return false;
                file.Added += kind == SpanKind.Added ? 1 : 0;
                file.Removed += kind == SpanKind.Removed ? 1 : 0;
                Take(kind.Value);
            }
        }

        return hunks > 0;
    }

    private void ReadBinary(PatchedFile file)
    {
        var hasData = Line == "GIT binary patch";
        if (!hasData && !(StartsWith("Binary files ") && Line.EndsWith(" differ", StringComparison.Ordinal)))
            return;
        file.IsBinary = true;
        do
            Take(SpanKind.Note);
        while (hasData && HasLine && BinaryData().IsMatch(Line));
    }

    /// <summary>Reads blank lines, and the signature with Git's version that ends an emailed patch.</summary>
    private void ReadTrailer()
    {
        while (HasLine && (Line.Length == 0 || Line == "-- " && GitVersion().IsMatch(LineAt(next + 1))))
        {
            if (Line.Length > 0)
                Take(SpanKind.Note);
            Take(SpanKind.Note);
        }
    }

    private void Take(SpanKind kind)
    {
        kinds.Add(kind);
        next++;
    }

    private ArtifactBlock EndBlock(bool marksEndings)
    {
        var output = new SpanWriter(budget);
        var at = next - kinds.Count;
        foreach (var kind in kinds)
        {
            if (marksEndings)
                LineEndings.WriteMarked(output, kind, lines[at]);
            else
                output.Write(kind, lines[at]);
            output.Write(kind, ++at < lines.Length ? "\n" : "");
        }

        kinds.Clear();
        return output.ToBlock();
    }

    private string LineAt(int index) =>
        index >= lines.Length ? "" : (index == 0 ? lines[0].TrimStart('\uFEFF') : lines[index]).TrimEnd('\r');

    private bool StartsWith(string prefix) => Line.StartsWith(prefix, StringComparison.Ordinal);

    private static int CountOf(Group count) => count.Success ? int.Parse(count.Value, CultureInfo.InvariantCulture) : 1;

    [GeneratedRegex(@"\A((commit|From) [0-9a-f]{7,64}\b|From: )", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex CommitStart();

    [GeneratedRegex(@"\A(diff (?!--git |--cc |--combined )|Index: |={10,}\z)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex OtherHeader();

    [GeneratedRegex(@"\A@@ -[0-9]{1,9}(,(?<before>[0-9]{1,9}))? \+[0-9]{1,9}(,(?<after>[0-9]{1,9}))? @@", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Hunk();

    [GeneratedRegex(@"\A((literal|delta) [0-9]+|[A-Za-z]([!-~]{5}){1,13}|)\z", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex BinaryData();

    [GeneratedRegex(@"\A[0-9]+\.[0-9][0-9A-Za-z.-]{0,40}( \([A-Za-z0-9 .-]{1,30}\))?\z", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex GitVersion();
}
