using System.Text.Json;

namespace Approvals.Domain.NamedPolicies;

/// <summary>Compares policies by their JSON, so that a new field cannot be overlooked.</summary>
public static class PolicyComparison
{
    private static readonly PolicyDocument Empty = new() { Requesters = [] };

    /// <summary>The fields that set who can use a policy, and not what an approval needs.</summary>
    public static IReadOnlyList<string> RequesterFields { get; } = ["everyone", "requesters"];

    /// <summary>The names of the top-level fields that differ, in alphabetical order.</summary>
    /// <param name="current">The policy in force; null if there is none.</param>
    /// <param name="draft">A policy that <see cref="PolicyValidator"/> has accepted.</param>
    public static IReadOnlyList<string> ChangedFields(PolicyDocument? current, PolicyDocument draft)
    {
        var before = FieldsOf(current ?? Empty);
        var after = FieldsOf(draft);
        return [.. before.Keys.Union(after.Keys, StringComparer.Ordinal).Where(IsChanged).Order(StringComparer.Ordinal)];

        bool IsChanged(string name) =>
            !before.TryGetValue(name, out var old) || !after.TryGetValue(name, out var value) || !JsonElement.DeepEquals(old, value);
    }

    /// <summary>The changed fields with their values.</summary>
    public static IReadOnlyList<PolicyFieldChange> Changes(PolicyDocument current, PolicyDocument draft)
    {
        var before = FieldsOf(current);
        var after = FieldsOf(draft);
        return [.. ChangedFields(current, draft).Select(name => new PolicyFieldChange(name, TextOf(before, name), TextOf(after, name)))];

        static string? TextOf(Dictionary<string, JsonElement> fields, string name) =>
            fields.TryGetValue(name, out var value) ? value.GetRawText() : null;
    }

    private static Dictionary<string, JsonElement> FieldsOf(PolicyDocument policy)
    {
        var terms = policy with { Name = null, Version = null, UpdatedAt = null, UpdatedBy = null };
        return JsonSerializer.SerializeToElement(terms, DomainJson.Compact.PolicyDocument).EnumerateObject()
            .Where(member => member.Value.ValueKind != JsonValueKind.Null)
            .ToDictionary(member => member.Name, member => member.Value, StringComparer.Ordinal);
    }
}
