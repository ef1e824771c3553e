using Approvals.Channels.Formatting;
using Approvals.Channels.Templates.Model;

namespace Approvals.Channels.Slack;

/// <summary>The warnings and changes that lead a message. They share the one rich text block that an update can replace.</summary>
internal static class SlackChangeBlocks
{
    /// <param name="warnings">The template variable <c>approval.warnings</c>.</param>
    /// <param name="changes">The template variable <c>approval.changes</c>.</param>
    public static IEnumerable<FormattedBlock> BlocksOf(IEnumerable<string> warnings, IEnumerable<ChangeModel> changes)
    {
        foreach (var warning in warnings)
            yield return Paragraph([new FormattedRun($"⚠️ {SafeText.Lines(warning)}", FormattedStyle.None, null)]);
        List<FormattedRun> runs = [.. changes.SelectMany(RunsOf)];
        if (runs.Count > 0)
            yield return Paragraph(runs);
    }

    private static IEnumerable<FormattedRun> RunsOf(ChangeModel line, int index)
    {
        if (index > 0)
            yield return new FormattedRun("\n", FormattedStyle.None, null);
        if (line.List is { } list)
            yield return new FormattedRun($"{list}\n", FormattedStyle.Bold, null);
        if (line.Commit is { } commit)
            yield return new FormattedRun(commit, FormattedStyle.Code, null);
        var text = SafeText.Lines(line.Text);
        yield return new FormattedRun(line.Commit is null ? text : $" {text}", FormattedStyle.None, null);
    }

    private static FormattedBlock Paragraph(List<FormattedRun> runs) => new(FormattedKind.Paragraph, 0, 0, [.. runs]);
}
