using System.Text.Json;
using Approvals.Domain.Context;

namespace Approvals.Facts;

/// <summary>A labeled value that approvers see first.</summary>
/// <param name="Pointer">Its place in the context; null for a before/after pair.</param>
public sealed record BriefItem(string Label, BriefValue Value, string? Pointer)
{
    /// <summary>The places of the two values of a pair.</summary>
    public (string? Before, string? After) Pair { get; init; }

    /// <summary>All places that the item displays.</summary>
    public IEnumerable<string> Pointers => new[] { Pointer, Pair.Before, Pair.After }.OfType<string>();

    /// <summary>An item for a short value that has no highlight.</summary>
    public static BriefItem Of(Fact fact)
    {
        if (FormValue.Of(fact.Field, fact.Value) is { } formatted)
            return new BriefItem(fact.Name, formatted, fact.Pointer);
        if (ValueText.Moment(fact.Value) is { } at)
            return new BriefItem(fact.Name, new BriefValue.Moment(at), fact.Pointer);
        var (text, label) = FactText.Of(fact.Value);
        if (fact.Value.ValueKind == JsonValueKind.Number)
            text = ValueFormats.Number(text, fact.Name);
        return new BriefItem(fact.Name, new BriefValue.Plain(text, label), fact.Pointer);
    }
}
