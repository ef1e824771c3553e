using System.Text.Json;
using Approvals.Domain.Context;
using Approvals.Domain.Json;

namespace Approvals.Channels.Facts;

/// <summary>One value in place of another, in the form in which the difference is seen best.</summary>
public abstract record Replacement
{
    private const int MostInLine = 120;

    private Replacement()
    {
    }

    /// <summary>Two short values: old → new.</summary>
    /// <param name="Before">Null if there was none.</param>
    /// <param name="Now">Null if there is none any more.</param>
    public sealed record Values(FactText? Before, FactText? Now) : Replacement;

    /// <summary>Two objects or lists, also such that stand as JSON in texts: the parts in which they differ.</summary>
    public sealed record Parts(IReadOnlyList<Fact> Changed) : Replacement;

    /// <summary>Two texts of several lines.</summary>
    public sealed record Lines(IReadOnlyList<LineChange> Changes) : Replacement;

    /// <summary>Two long texts without lines.</summary>
    public sealed record LongText(TextDifference Difference) : Replacement;

    /// <summary>Two values that are equal.</summary>
    public sealed record Nothing(FactText Value) : Replacement;

    /// <param name="before">Null if there was no value.</param>
    /// <param name="now">Null if there is no value any more.</param>
    public static Replacement Of(JsonElement? before, JsonElement? now)
    {
        if (before is not { } old || now is not { } present)
            return new Values(before is { } was ? FactText.Of(was) : null, now is { } comes ? FactText.Of(comes) : null);
        if (CanonicalJson.Write(old) == CanonicalJson.Write(present))
            return new Nothing(FactText.Of(present));
        // Two lists of plain values are a single fact without a pointer. It is no part, because comparing it again would never end.
        if (EmbeddedJson.Open(old) is { } left && EmbeddedJson.Open(present) is { } right && left.ValueKind == right.ValueKind
            && ContextFacts.Of(new RawJson(right.GetRawText()), new RawJson(left.GetRawText())) is { Changed: > 0, All: [{ Pointer.Length: > 0 }, ..] } facts)
        {
            return new Parts([.. facts.All.Take(facts.Changed)]);
        }

        var (oldText, text) = (FactText.Of(old), FactText.Of(present));
        if (IsLine(oldText.Text) && IsLine(text.Text))
            return new Values(oldText, text);
        return old.ValueKind == JsonValueKind.String && present.ValueKind == JsonValueKind.String && (oldText.Text + text.Text).Contains('\n', StringComparison.Ordinal)
            ? new Lines(LineDiff.Between(old.GetString()!, present.GetString()!))
            : new LongText(TextDifference.Between(present, old));
    }

    private static bool IsLine(string text) => text.Length <= MostInLine && !text.Contains('\n', StringComparison.Ordinal);
}
