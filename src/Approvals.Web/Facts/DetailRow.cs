using System.Text.Json;
using Approvals.Domain.Context;

namespace Approvals.Web.Facts;

/// <summary>A value of the context with its name, cut to what fits into a page.</summary>
/// <param name="Name">The name below the heading of its group.</param>
/// <param name="Now">Null if the value was removed.</param>
/// <param name="Before">Null if the value is new or has not changed, and if there is nothing to compare with.</param>
public sealed record DetailRow(Fact Fact, string Name, DetailValue? Now, DetailValue? Before)
{
    private const int LongestName = 160;

    /// <param name="bytes">How many bytes of HTML all values may still take together.</param>
    public static DetailRow Of(FactGroup group, Fact fact, ref int bytes)
    {
        var name = group.NameOf(fact);
        if (name.Length > LongestName)
            name = string.Concat(name.AsSpan(0, LongestName / 2), "…", name.AsSpan(name.Length - LongestName / 2));
        var now = ValueOf(fact.Field, fact.Now, fact.Name, ref bytes);
        var before = ValueOf(fact.FieldBefore, fact.IsChanged ? fact.Before : null, fact.Name, ref bytes);
        return new DetailRow(fact, name, now, before);
    }

    private static DetailValue? ValueOf(FieldFormat? field, JsonElement? value, string name, ref int bytes) =>
        value is { } there ? DetailValue.Of(field, there, name, ref bytes) : null;
}
