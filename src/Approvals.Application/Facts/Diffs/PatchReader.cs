using System.Globalization;
using System.Text.RegularExpressions;
using Approvals.Application.Facts.Artifacts;

namespace Approvals.Application.Facts.Diffs;

/// <summary>
/// Reads a unified diff, as <c>diff -u</c>, <c>git diff</c>, <c>git show</c> and <c>git format-patch</c> write it. The blocks contain every line of
/// the input, unchanged and in order.
/// </summary>
internal sealed partial class PatchReader
{
    private const string GitHeader = "diff --git ";

    private readonly string[] lines;
    private readonly WorkBudget budget;
    private readonly List<ArtifactBlock> blocks = [];
    private readonly List<PatchedFile> files = [];
    private SpanWriter output;
    private int next;

    private PatchReader(string text, WorkBudget budget) => (lines, this.budget, output) = (text.Split('\n'), budget, new SpanWriter(budget));

    private bool HasLine => next < lines.Length - (lines[^1].Length == 0 ? 1 : 0);

    private string Line => LineAt(next);

    private bool IsAtNames => StartsWith("--- ") && LineAt(next + 1).StartsWith("+++ ", StringComparison.Ordinal);

    /// <returns>Null if the text has a line that is not part of a diff or of a commit's header.</returns>
    public static Artifact? Read(string text, WorkBudget budget) => Start().IsMatch(text) ? new PatchReader(text, budget).Read() : null;

    private Artifact? Read()
    {
        while (HasLine)
        {
            if (CommitStart().IsMatch(Line))
                ReadCommitHeader();
            else if (!ReadFile())
                return null;
        }

        if (files.Count == 0)
            return null;
        var (deleted, binary) = (files.Count(file => file.IsDeleted), files.Count(file => file.IsBinary && !file.IsDeleted));
        (int Count, string Text)[] kinds = [(deleted, "deleted"), (files.Count(file => file.IsRenamed), "renamed"), (files.Count(file => file.ChangesMode), "with mode changes"), (files.Count(file => file.IsBinary), "binary")];
        var notes = string.Join(", ", kinds.Where(kind => kind.Count > 0).Select(kind => string.Create(CultureInfo.InvariantCulture, $"{kind.Count:N0} {kind.Text}")));
        string?[] warnings = [deleted > 0 ? $"Deletes {Quantity.Of(deleted, "file")}" : null, binary > 0 ? $"Changes {Quantity.Of(binary, "binary file")}" : null];
        return new Artifact(ArtifactKind.Diff, blocks)
        {
            Summary = $"{Quantity.Of(files.Count, "file")} changed{(notes.Length > 0 ? $" ({notes})" : "")}, "
                + $"{Quantity.Of(files.Sum(file => file.Added), "insertion")}, {Quantity.Of(files.Sum(file => file.Removed), "deletion")}",
            Warnings = [.. warnings.OfType<string>()],
        };
    }

    private void ReadCommitHeader()
    {
        // Git also applies a plain diff inside a commit message, so any file header ends the message.
        do
            Take(SpanKind.Plain);
        while (HasLine && !StartsWith("diff -") && !IsAtNames);
        EndBlock("Commit", isDangerous: false);
    }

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
        if (!isRead || !file.HasName)
            return false;
        ReadTrailer();
        files.Add(file);
        EndBlock(file.Heading, file.IsDeleted);
        return true;
    }

    private bool ReadHunks(PatchedFile file)
    {
        file.ReadNames(Line[4..], LineAt(next + 1)[4..]);
        Take(SpanKind.Note);
        Take(SpanKind.Note);
        var hunks = 0;
        for (; Hunk().Match(Line) is { Success: true } hunk; hunks++)
        {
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
        output.Write(kind, lines[next]);
        output.Write(kind, ++next < lines.Length ? "\n" : "");
    }

    private void EndBlock(string heading, bool isDangerous)
    {
        blocks.Add(output.ToBlock() with { Heading = heading, IsDangerous = isDangerous });
        output = new SpanWriter(budget);
    }

    private string LineAt(int index) => index < lines.Length ? lines[index].TrimEnd('\r') : "";

    private bool StartsWith(string prefix) => Line.StartsWith(prefix, StringComparison.Ordinal);

    private static int CountOf(Group count) => count.Success ? int.Parse(count.Value, CultureInfo.InvariantCulture) : 1;

    [GeneratedRegex(@"\A(diff |--- |Index: |commit |From[ :])", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Start();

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
