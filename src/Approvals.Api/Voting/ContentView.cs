using System.Text.Json.Serialization;
using Approvals.Facts.Artifacts;
using Approvals.Facts.Offers;

namespace Approvals.Api.Voting;

/// <summary>What approvers see of a request, as text for people. The wording can change.</summary>
/// <param name="Warnings">What has happened around the request, and the warnings about its content.</param>
/// <param name="Values">One line for each short value.</param>
/// <param name="Artifacts">Each command, plan, diff or list, with a heading as its first line.</param>
public sealed record ContentView(IReadOnlyList<string> Warnings, IReadOnlyList<string> Values, IReadOnlyList<string> Artifacts)
{
    /// <summary>What the deadline would do if nothing changed. Null unless the request is pending and approves on timeout.</summary>
    public string? AtDeadline { get; init; }

    /// <summary>True if the values have the labels and formats of a request form. Otherwise omitted.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? HasForm { get; init; }

    /// <summary>Omitted if the request has no source.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ChangesView? Changes { get; init; }

    public static ContentView Of(RequestContent content) => new(
        [.. content.Warnings],
        [.. ValuesOf(content).Select(value => $"{value.Name}: {value.Text}")],
        [.. content.Artifacts.Select(fact => TextOf(fact.Name, fact.Artifact))])
    {
        HasForm = content.HasForm ? true : null,
    };

    private static IEnumerable<NamedValue> ValuesOf(RequestContent content) =>
        [.. content.Notes, .. content.KeyValues.Where(value => value.IsHighlight), .. content.OtherValues];

    private static string TextOf(string name, Artifact artifact)
    {
        string?[] heading = [artifact.Format, name.Length > 0 ? name : null, artifact.Summary, .. artifact.Notes];
        var text = $"{string.Join(" · ", heading.OfType<string>())}\n{ArtifactText.Of(artifact)}";
        return artifact.Coverage is null ? text : $"{text}\n{artifact.Coverage}";
    }
}
