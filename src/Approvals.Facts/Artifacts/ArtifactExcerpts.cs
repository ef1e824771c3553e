namespace Approvals.Facts.Artifacts;

/// <summary>Fits artifacts into limited space. Whatever does not fit is counted where it is left out.</summary>
public static class ArtifactExcerpts
{
    /// <summary>Gives each artifact an equal share of the space, so that a long artifact cannot push out the ones after it.</summary>
    /// <returns>An excerpt of each artifact, in order. The list ends early if the space does not even hold the labels of all artifacts.</returns>
    public static IReadOnlyList<Artifact> Fit(IEnumerable<Artifact> artifacts, long space, DisplayCost cost)
    {
        var listed = new List<(Artifact Artifact, long Content)>();
        foreach (var artifact in artifacts)
        {
            var head = cost.OfArtifact + cost.Of(artifact.Summary) + artifact.Warnings.Sum(cost.Of) + artifact.Fields.Sum(field => cost.Of($"{field.Key}: {field.Value}\n"));
            head += artifact.Notes.Sum(cost.Of) + cost.Of(artifact.Coverage);
            if (head > space)
                break;
            space -= head;
            listed.Add((artifact, artifact.Blocks.Sum(block => FrameOf(block, cost) + TextOf(block, cost))));
        }

        var excerpts = new Artifact[listed.Count];
        var waiting = listed.Count;
        foreach (var (index, (artifact, content)) in listed.Index().OrderBy(entry => entry.Item.Content))
        {
            var share = Math.Min(content, space / waiting--);
            excerpts[index] = share == content ? artifact : Cut(artifact, share, cost);
            space -= share;
        }

        return excerpts;
    }

    /// <summary>Headings get their space first, so that a plan still lists every resource and a diff every file.</summary>
    private static Artifact Cut(Artifact artifact, long space, DisplayCost cost)
    {
        var blocks = new List<ArtifactBlock>();
        foreach (var block in artifact.Blocks)
        {
            if (FrameOf(block, cost) > space)
                break;
            space -= FrameOf(block, cost);
            blocks.Add(block);
        }

        for (var index = 0; index < blocks.Count; index++)
            blocks[index] = Cut(blocks[index], ref space, cost);
        return artifact with { Blocks = blocks, OmittedBlocks = artifact.OmittedBlocks + artifact.Blocks.Count - blocks.Count };
    }

    private static ArtifactBlock Cut(ArtifactBlock block, ref long space, DisplayCost cost)
    {
        var end = 0;
        foreach (var span in block.Spans)
        {
            space -= cost.OfSpan;
            for (var at = 0; at < span.Text.Length && (space -= cost.OfCharacter(span.Text[at])) >= 0; at++)
                end++;
        }

        if (end == block.Length)
            return block;
        var remaining = end = CleanEnd(block.Text, end);
        var spans = new List<ArtifactSpan>();
        foreach (var span in block.Spans.TakeWhile(_ => remaining > 0))
        {
            spans.Add(span with { Text = span.Text[..Math.Min(remaining, span.Text.Length)] });
            remaining -= span.Text.Length;
        }

        return block with { Spans = spans, Table = null, OmittedCharacters = block.OmittedCharacters + block.Length - end };
    }

    /// <summary>Prefers the end of a line, because part of a line can look like a different command.</summary>
    private static int CleanEnd(string text, int end) => text.AsSpan(0, end).LastIndexOf('\n') is >= 0 and var lineEnd && end - lineEnd < 200
        ? lineEnd + 1
        : end > 0 && char.IsLowSurrogate(text[end]) ? end - 1 : end;

    private static long FrameOf(ArtifactBlock block, DisplayCost cost) => cost.OfBlock + cost.Of(block.Heading);

    private static long TextOf(ArtifactBlock block, DisplayCost cost) => block.Spans.Sum(span => cost.OfSpan + cost.Of(span.Text));
}
