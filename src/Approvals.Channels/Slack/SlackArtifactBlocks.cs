using Approvals.Channels.Formatting;
using Approvals.Channels.Templates.Model;

namespace Approvals.Channels.Slack;

/// <summary>Puts artifacts into a Slack message.</summary>
internal static class SlackArtifactBlocks
{
    public static IEnumerable<FormattedBlock> BlocksOf(IEnumerable<ArtifactModel> artifacts)
    {
        foreach (var artifact in artifacts)
        {
            var notes = (artifact.Notes is null ? "" : $": {artifact.Notes}")
                + string.Concat(artifact.Warnings.Select(warning => $"\n⚠️ {warning}"));
            yield return new FormattedBlock(FormattedKind.Paragraph, 0, 0, [new(artifact.Label, FormattedStyle.Bold, null), RunOf(notes)]);
            if (artifact.Text is { } text)
                yield return new FormattedBlock(FormattedKind.Code, 0, 0, [RunOf(SafeText.Lines(text))]);
            if (artifact.Coverage is { } coverage)
                yield return new FormattedBlock(FormattedKind.Paragraph, 0, 0, [RunOf(coverage + "\n")]);
        }
    }

    private static FormattedRun RunOf(string text) => new(text, FormattedStyle.None, null);
}
