using System.Collections;
using Approvals.Channels.Formatting;

namespace Approvals.Channels.Slack;

/// <summary>The warnings and changes that lead a message. They share the one rich text block that an update can replace.</summary>
internal static class SlackChangeBlocks
{
    /// <param name="warnings">The template variable <c>approval.warnings</c>.</param>
    /// <param name="changes">The template variable <c>approval.changes</c>.</param>
    public static IEnumerable<FormattedBlock> BlocksOf(object? warnings, object? changes)
    {
        foreach (var warning in ItemsOf<string>(warnings))
            yield return Paragraph([new FormattedRun($"⚠️ {SafeText.Lines(warning)}", FormattedStyle.None, null)]);
        List<FormattedRun> runs = [.. ItemsOf<IReadOnlyDictionary<string, object?>>(changes).SelectMany(RunsOf)];
        if (runs.Count > 0)
            yield return Paragraph(runs);
    }

    private static IEnumerable<FormattedRun> RunsOf(IReadOnlyDictionary<string, object?> line, int index)
    {
        if (index > 0)
            yield return new FormattedRun("\n", FormattedStyle.None, null);
        if (line["list"] is string list)
            yield return new FormattedRun($"{list}\n", FormattedStyle.Bold, null);
        if (line["commit"] is string commit)
            yield return new FormattedRun(commit, FormattedStyle.Code, null);
        var text = SafeText.Lines((string)line["text"]!);
        yield return new FormattedRun(line["commit"] is null ? text : $" {text}", FormattedStyle.None, null);
    }

    private static IEnumerable<T> ItemsOf<T>(object? list) => (list as IEnumerable ?? Array.Empty<object>()).OfType<T>();

    private static FormattedBlock Paragraph(List<FormattedRun> runs) => new(FormattedKind.Paragraph, 0, 0, [.. runs]);
}
