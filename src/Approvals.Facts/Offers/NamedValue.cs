using System.Text.Json;
using Approvals.Domain.Context;
using Approvals.Domain.Preferences;

namespace Approvals.Facts.Offers;

/// <summary>A short value on one line.</summary>
/// <param name="Pointer">Its place in the context; null if it has no single place.</param>
public sealed record NamedValue(string Name, string Text, string? Pointer)
{
    public bool IsHighlight { get; init; }

    /// <summary>Set for a line of what the request ships. A place can show these lines as one block, which names each list once.</summary>
    public ChangeLine? Change { get; private init; }

    /// <summary>What a place must show of the value, however it words the line.</summary>
    internal Passage Passage => Passage.OfValue(Change is null ? Name : Change.Commit ?? "", Parts ?? [Text], isWorded: IsPair);

    private IReadOnlyList<string>? Parts { get; init; }

    private bool IsPair { get; init; }

    internal static NamedValue Of(ChangeLine line) => new($"{line.Label} {line.Commit}".TrimEnd(), line.Text, null) { Change = line };

    /// <param name="item">An item that is not an artifact.</param>
    /// <param name="zone">The reader's time zone.</param>
    internal static NamedValue Of(BriefItem item, NamedTimeZone zone)
    {
        return item.Value switch
        {
            BriefValue.Plain plain => Line(OneLine(new FactText(plain.Text, plain.Label)), plain.Text),
            BriefValue.Moment moment => Line(LocalTime.ExactText(moment.At, zone), LocalTime.ExactText(moment.At, zone)),
            BriefValue.Link link => Line(link.Url, link.Url),
            BriefValue.Json json => Line(string.Join(' ', json.Text.Split('\n', StringSplitOptions.TrimEntries)), json.Text),
            BriefValue.Replaced pair =>
                Line($"{OneLine(pair.Before)} → {OneLine(pair.Now)}", pair.Before?.Text ?? "", pair.Now?.Text ?? ""),
            BriefValue.Unchanged same => Line("unchanged at " + OneLine(same.Value), same.Value.Text),
            _ => Line("missing"),
        };

        NamedValue Line(string text, params string[] parts) =>
            new(item.Label, text, item.Pointer) { Parts = parts, IsPair = item.Pair.After is not null };
    }

    /// <summary>Line breaks are escaped, so that no value can look like a line of the message.</summary>
    private static string OneLine(FactText? value) => value switch
    {
        null => "missing",
        _ when value.Text.Any(char.IsControl) => FactText.Of(JsonSerializer.SerializeToElement(value.Text), isOneLine: true).InOneLine,
        _ => value.InOneLine,
    };
}
