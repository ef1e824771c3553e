using System.Globalization;
using System.Text.Json;
using Approvals.Application.Facts;
using Approvals.Application.Facts.Artifacts;
using Approvals.Channels.Formatting;
using Approvals.Domain.Context;
using Approvals.Domain.Preferences;
using Approvals.Domain.Text;

namespace Approvals.Channels.Templates.Model;

/// <summary>What people see first of a request, as the page shows it, in short lines. The page of the approval has all of it.</summary>
internal static class MessageFacts
{
    private const int MaxFacts = 8;
    private const int MaxName = 60;
    private const int EndOfName = 24;
    private const int MaxValue = 200;

    /// <summary>The start of an artifact that is shown on one line.</summary>
    private const int MaxText = 280;

    /// <summary>Under these names the messages show what the service knows of the request, in the same list.</summary>
    private static readonly string[] NamesOfRequest = ["asked by", "requested by", "deadline", "started by", "policy", "workflow", "priority", "stage", "waiting on", "until", "context"];

    /// <param name="zone">The time zone of the recipient.</param>
    /// <param name="withArtifacts">True to add a line for each artifact, for custom templates that do not use <c>approval.artifacts</c>.</param>
    /// <returns>The lines, and how many values they leave out; null if these are all.</returns>
    public static (List<object?> Shown, string? More) Of(RequestFacts facts, TimeZoneInfo zone, bool withArtifacts)
    {
        var highlights = facts.Highlights.Where(item => withArtifacts || item.Value is not BriefValue.Known);
        var artifacts = withArtifacts ? facts.Artifacts : [];
        var items = highlights
            .Concat(artifacts.Select(fact => new BriefItem(fact.Name.Length > 0 ? fact.Name : fact.Artifact.Format, new BriefValue.Known(fact.Artifact), fact.Pointer)))
            .Concat(facts.Highlights.Count > 0 ? [] : facts.Values.Select(BriefItem.Of))
            .Take(MaxFacts).ToList();
        var left = highlights.Count() + artifacts.Count + facts.Values.Count - items.Count;
        return (
            [.. items.Select(item => new Dictionary<string, object?>(StringComparer.Ordinal) { ["name"] = ShortName(item.Label), ["value"] = TextOf(item.Value, zone) })],
            left == 0 ? null : string.Create(CultureInfo.InvariantCulture, $"and {left:N0} more"));
    }

    private static string TextOf(BriefValue value, TimeZoneInfo zone) => value is BriefValue.Known known ? StartOf(ArtifactText.Of(known.Artifact)) : Short(
        value switch
        {
            BriefValue.Plain plain => OneLine(new FactText(plain.Text, plain.Label)),
            BriefValue.Moment moment => LocalTime.Text(moment.At, zone),
            BriefValue.Link link => link.Url,
            BriefValue.Json json => SafeText.Line(json.Text),
            BriefValue.Replaced pair => $"{(pair.Before is { } before ? OneLine(before) : "missing")} → {(pair.Now is { } now ? OneLine(now) : "missing")}",
            BriefValue.Unchanged same => "unchanged at " + OneLine(same.Value),
            _ => "missing",
        },
        MaxValue);

    private static string StartOf(string artifact)
    {
        var line = artifact.Replace("\n", " ↵ ", StringComparison.Ordinal);
        var start = Short(line, MaxText);
        return start.EndsWith('…') && line.Length >= start.Length ? $"{start} ({Quantity.Of(artifact.Length, "character")} in total)" : start;
    }

    /// <summary>Line breaks are escaped, so that no value can look like a line of the message.</summary>
    private static string OneLine(FactText value) =>
        value.Text.Any(char.IsControl) ? FactText.Of(JsonSerializer.SerializeToElement(value.Text), isOneLine: true).InOneLine : value.InOneLine;

    /// <summary>
    /// Shortens a long name in its middle, because the names of neighbours often differ only at their ends. A name that the message uses itself stands in
    /// quotes, so that no requester can state another deadline.
    /// </summary>
    private static string ShortName(string name)
    {
        if (!char.IsAsciiLetterLower(name[0]) && NamesOfRequest.Contains(Confusables.Skeleton(name.ToLowerInvariant())))
            return $"\"{Short(name, MaxName)}\"";
        if (name.Length <= MaxName)
            return Short(name, MaxName);
        var characters = StringInfo.ParseCombiningCharacters(name);
        return Short(name, MaxName - EndOfName) + Short(name[characters[Math.Max(0, characters.Length - EndOfName)]..], EndOfName);
    }

    /// <summary>
    /// Shortens a text and then writes the marks for hidden characters, because a cut must not split a mark. The marks count for the maximum length.
    /// </summary>
    private static string Short(string text, int max) => HiddenCharacters.Mark(TextLimit.Cut(text, max, piece => HiddenCharacters.Mark(piece).Length));
}
