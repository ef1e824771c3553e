using Approvals.Channels.Formatting;

namespace Approvals.Channels.Templates.Markup;

/// <summary>Puts artifacts into a Slack message.</summary>
internal static class SlackArtifactBlocks
{
    /// <summary>Slack accepts at most 3,000 characters in one text element.</summary>
    private const int MaxRun = 2_900;

    public static IEnumerable<FormattedBlock> BlocksOf(IEnumerable<ArtifactVariables> artifacts)
    {
        foreach (var artifact in artifacts)
        {
            var notes = (artifact.Summary is null ? "" : $": {artifact.Summary}") + string.Concat(artifact.Warnings.Select(warning => $"\n⚠️ {warning}"));
            yield return new FormattedBlock(FormattedKind.Paragraph, 0, 0, [new FormattedRun(artifact.Label, FormattedStyle.Bold, null), .. RunsOf(notes)]);
            if (artifact.Text is { } text)
                yield return new FormattedBlock(FormattedKind.Code, 0, 0, [.. RunsOf(text)]);
        }
    }

    private static IEnumerable<FormattedRun> RunsOf(string text)
    {
        for (var start = 0; start < text.Length;)
        {
            var end = Math.Min(text.Length, start + MaxRun);
            if (end < text.Length && char.IsLowSurrogate(text[end]))
                end++;
            yield return new FormattedRun(text[start..end], FormattedStyle.None, null);
            start = end;
        }
    }
}
