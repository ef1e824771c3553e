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
        if (ValueText.Moment(fact.Value) is { } at)
            return new BriefItem(fact.Name, new BriefValue.Moment(at), fact.Pointer);
        var (text, label) = FactText.Of(fact.Value);
        if (fact is { Pointer: "/ci/commit", Value.ValueKind: JsonValueKind.String })
            text = ValueText.Commit(text);
        return new BriefItem(fact.Name, new BriefValue.Plain(fact.Value.ValueKind == JsonValueKind.Number ? ValueText.Number(text, fact.Name) : text, label), fact.Pointer);
    }
}
