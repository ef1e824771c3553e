using System.Collections;
using Approvals.Channels.Formatting;

namespace Approvals.Channels.Slack;

/// <summary>One entry of the template variable <c>approval.artifacts</c>, for the helpers that write it.</summary>
internal sealed record ArtifactVariables(string Label, string? Notes, IReadOnlyList<string> Warnings, string? Text, string? Coverage)
{
    public static IReadOnlyList<ArtifactVariables> ListOf(object? artifacts) =>
    [
        .. (artifacts as IEnumerable ?? Array.Empty<object>()).OfType<IReadOnlyDictionary<string, object?>>().Select(item => new ArtifactVariables(
            (string)item["label"]!, (string?)item["notes"], [.. ((IEnumerable)item["warnings"]!).Cast<string>()],
            item["text"] is string text ? SafeText.Lines(text) : null, (string?)item["coverage"])),
    ];
}
