using Approvals.Common.Text;
using Approvals.Facts.Artifacts;
using Approvals.Facts.Sql;

namespace Approvals.Facts.Readers;

/// <summary>Combines the parts of a larger artifact, such as the files of a diff or the arguments of a tool call.</summary>
internal static class ArtifactParts
{
    private const int MaxSentences = 6;

    /// <summary>An artifact with the blocks, warnings, notes and marks of all parts. SQL statements are counted across the parts.</summary>
    public static Artifact Join(ArtifactKind kind, IReadOnlyList<Artifact> parts)
    {
        var blocks = new List<ArtifactBlock>();
        var marks = new List<ArtifactMark>();
        foreach (var part in parts)
        {
            marks.AddRange(part.Marks.Select(mark => mark with { Block = blocks.Count + mark.Block }));
            blocks.AddRange(part.Blocks);
        }

        SqlStatement[] statements = [.. parts.SelectMany(part => part.Statements)];
        var warnings = parts.SelectMany(part => part.Warnings.Except(SqlFindings.WarningsAbout(part.Statements), StringComparer.Ordinal));
        var notes = parts.SelectMany(part => part.Notes.Except(SqlFindings.NotesAbout(part.Statements), StringComparer.Ordinal));
        return new Artifact(kind, blocks)
        {
            Statements = statements,
            Warnings = Limit([.. SqlFindings.WarningsAbout(statements), .. warnings], "more warning"),
            Notes = Limit([.. SqlFindings.NotesAbout(statements), .. notes], "more note"),
            Marks = marks,
        };
    }

    /// <summary>The artifact under a name, as a part of a larger one.</summary>
    public static Artifact Named(Artifact artifact, string name) => artifact with { Blocks = [.. artifact.BlocksNamed(name)] };

    /// <summary>The marks of an artifact whose blocks are displayed as one text, without headings.</summary>
    public static IEnumerable<ArtifactMark> MarksInOneBlock(Artifact artifact)
    {
        var offsets = new int[artifact.Blocks.Count + 1];
        foreach (var (index, block) in artifact.Blocks.Index())
            offsets[index + 1] = offsets[index] + block.Lines;
        return artifact.Marks.Select(mark => mark with { Block = 0, Line = offsets[mark.Block] + mark.Line });
    }

    private static List<string> Limit(IEnumerable<string> sentences, string more)
    {
        var all = sentences.Distinct(StringComparer.Ordinal).ToList();
        return all.Count <= MaxSentences ? all : [.. all.Take(MaxSentences), Quantity.Of(all.Count - MaxSentences, more)];
    }
}
