using Approvals.Facts.Offers;

namespace Approvals.Channels.Templates.Model;

/// <summary>What a request ships, as one block with a line for each commit.</summary>
internal static class MessageChanges
{
    /// <returns>Null if the request has no such lines, or if the message has no space left.</returns>
    public static List<ChangeModel>? Of(RequestContent content, ArtifactLimit limit)
    {
        var lines = content.KeyValues.Select(value => value.Change).OfType<ChangeLine>().ToList();
        if (lines.Count == 0 || limit.Characters == 0)
            return null;
        return [.. lines.Select((line, index) => ModelOf(line, isFirst: index == 0 || lines[index - 1].Label != line.Label))];
    }

    private static ChangeModel ModelOf(ChangeLine line, bool isFirst) =>
        new(List: isFirst && line.Commit is not null ? line.Label : null, line.Commit, line.Text);
}
