using System.Text.Json;
using Approvals.Domain.Context;
using Approvals.Domain.Json;

namespace Approvals.Web.Facts;

/// <summary>The values of one object or list of a context.</summary>
/// <param name="Heading">The place of the object for people; empty for the context itself.</param>
public sealed record FactGroup(string Heading, IReadOnlyList<Fact> Facts)
{
    /// <summary>Facts below headings, in the order of the context. What was removed stands at the end of its group.</summary>
    /// <param name="context">The context from which the facts are. Facts that are not given are left out.</param>
    public static IReadOnlyList<FactGroup> Of(RawJson context, IEnumerable<Fact> facts)
    {
        var rest = facts.ToDictionary(fact => fact.Pointer, StringComparer.Ordinal);
        var groups = new List<(ContextPlace Place, List<Fact> Facts)>();
        Collect(groups, rest, ContextPlace.Root, context.Parse());
        foreach (var fact in rest.Values)
        {
            var parent = fact.Pointer[..Math.Max(0, fact.Pointer.LastIndexOf('/'))];
            (groups.Find(group => group.Place.Pointer == parent).Facts ?? groups[0].Facts).Add(fact);
        }

        return [.. groups.Where(group => group.Facts.Count > 0).Select(group => new FactGroup(group.Place.Name, group.Facts))];
    }

    /// <summary>The name of a fact below its heading.</summary>
    public string NameOf(Fact fact) =>
        Heading.Length > 0 && fact.Name.Length > Heading.Length && fact.Name.StartsWith(Heading, StringComparison.Ordinal) ? fact.Name[Heading.Length..].TrimStart('.') : fact.Name;

    private static void Collect(List<(ContextPlace Place, List<Fact> Facts)> groups, Dictionary<string, Fact> rest, ContextPlace place, JsonElement value)
    {
        var own = new List<Fact>();
        groups.Add((place, own));
        if (value.ValueKind == JsonValueKind.Object)
        {
            foreach (var member in value.EnumerateObject())
                Take(place.Member(member.Name), member.Value);
        }
        else
        {
            var at = 0;
            foreach (var item in value.EnumerateArray())
                Take(place.Item(at++), item);
        }

        void Take(ContextPlace part, JsonElement content)
        {
            if (rest.Remove(part.Pointer, out var fact))
                own.Add(fact);
            else if (part.MayOpen && content.ValueKind is JsonValueKind.Object or JsonValueKind.Array)
                Collect(groups, rest, part, content);
        }
    }
}
