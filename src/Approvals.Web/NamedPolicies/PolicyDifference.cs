using System.Text.Json;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.NamedPolicies.Examples;
using Approvals.Domain.NamedPolicies.Fields;
using Approvals.Domain.Principals;
using Approvals.Facts.Summary;
using Approvals.Web.Components;

namespace Approvals.Web.NamedPolicies;

/// <summary>A field that has another value than in the version before.</summary>
/// <param name="Field">As in the JSON of the API.</param>
/// <param name="Now">The new value; of a list what was added and removed, one below the other, because a name can have a comma.</param>
/// <param name="Before">The value before; null where <paramref name="Now"/> says it.</param>
public sealed record PolicyDifference(string Field, Sentence Now, Sentence? Before)
{
    private const string NoValue = "not set";

    /// <summary>The differences between two versions, in the order of the fields.</summary>
    public static IReadOnlyList<PolicyDifference> Between(NamedPolicy before, NamedPolicy after, ShownNames names)
    {
        var (old, terms, oldTerms) = (JsonOf(before), after.Terms(), before.Terms());
        var now = JsonOf(after);
        return [.. now.EnumerateObject().Concat(old.EnumerateObject()).Select(field => field.Name).Distinct(StringComparer.Ordinal)
            .Where(field => !JsonElement.DeepEquals(ValueOf(now, field), ValueOf(old, field)))
            .Select(field => field == "examples" ? OfExamples(before.Document.Examples ?? [], after.Document.Examples ?? []) : Between(
                field, WithFullNames(old, field, names), WithFullNames(now, field, names),
                PolicyText.Field(field, before, oldTerms), PolicyText.Field(field, after, terms)))];
    }

    public static PolicyDifference OfSources(NamedPolicy before, NamedPolicy after) =>
        new("source", Sentence.Plain(after.Source ?? NoValue), Sentence.Plain(before.Source ?? NoValue));

    /// <summary>Names the examples, because their contexts can be long. The page of each version shows them in full.</summary>
    private static PolicyDifference OfExamples(IReadOnlyList<ExampleSpec?> before, IReadOnlyList<ExampleSpec?> after)
    {
        var added = Only(after, before).Select(example => $"{ExampleText.Summary(example)} added");
        var removed = Only(before, after).Select(example => $"{ExampleText.Summary(example)} removed");
        return new PolicyDifference("examples", Sentence.Plain(string.Join('\n', added.Concat(removed).DefaultIfEmpty("reordered"))), null);

        static IEnumerable<ExampleSpec?> Only(IReadOnlyList<ExampleSpec?> these, IReadOnlyList<ExampleSpec?> others) =>
            these.ExceptBy(others.Select(KeyOf), KeyOf);

        static object KeyOf(ExampleSpec? example) =>
            (ExampleText.Summary(example), string.Join('\n', ExampleText.Details(example)), example?.Context, example?.Claims);
    }

    private static Principal? UserOf(string? text) => Principal.TryParse(text, out var name) && name.IsUser ? name : null;

    private static JsonElement WithFullNames(JsonElement policy, string field, ShownNames names) =>
        field is "approvers" or "requesters" && ItemsOf(ValueOf(policy, field)) is { } items
            ? JsonSerializer.SerializeToElement(items.ConvertAll(item => WithFullName(item, names)))
            : ValueOf(policy, field);

    /// <summary>Other items stay as they were written, so that two spellings of one name never look the same.</summary>
    private static string WithFullName(string item, ShownNames names) =>
        UserOf(item) is { } user && user.Text == item && names.Text(user) != user.Name ? names.Text(user) : item;

    private static JsonElement ValueOf(JsonElement policy, string field) => policy.TryGetProperty(field, out var value) ? value : JsonElement.Parse("null");

    /// <summary>In words where both values have some that differ. Otherwise the JSON shows what is different, such as the name of a stage.</summary>
    private static PolicyDifference Between(string field, JsonElement before, JsonElement after, Sentence? oldWords, Sentence? words) =>
        (oldWords?.Parts ?? []).SequenceEqual(words?.Parts ?? [])
            ? Between(field, before, after)
            : new PolicyDifference(field, Describe(field, after, words), Describe(field, before, oldWords));

    private static Sentence Describe(string field, JsonElement value, Sentence? words) =>
        IsSet(value) ? words ?? Sentence.Plain(TextOf(field, value)) : Sentence.Plain(NoValue);

    private static PolicyDifference Between(string field, JsonElement before, JsonElement after)
    {
        if (ItemsOf(before) is { } old && ItemsOf(after) is { } now)
        {
            string[] changes = [.. now.Except(old, StringComparer.Ordinal).Select(item => $"{item} added"), .. old.Except(now, StringComparer.Ordinal).Select(item => $"{item} removed")];
            // Without any, the same items have another order.
            if (changes.Length > 0)
                return new PolicyDifference(field, Sentence.Plain(string.Join('\n', changes)), null);
        }

        return new PolicyDifference(field, Sentence.Plain(TextOf(field, after)), Sentence.Plain(TextOf(field, before)));
    }

    private static JsonElement JsonOf(NamedPolicy policy) => JsonSerializer.SerializeToElement(policy.Document, DomainJson.Compact.PolicyDocument);

    private static bool IsSet(JsonElement value) => value.ValueKind != JsonValueKind.Null && ItemsOf(value) is not { Count: 0 };

    /// <summary>The items of a list of texts; null if it is something else.</summary>
    private static List<string>? ItemsOf(JsonElement value) =>
        value.ValueKind == JsonValueKind.Array && value.EnumerateArray().All(item => item.ValueKind == JsonValueKind.String) ? [.. value.EnumerateArray().Select(item => item.GetString()!)] : null;

    private static string TextOf(string field, JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Null => field == "timeoutMs" ? "never" : NoValue,
        JsonValueKind.True => "yes",
        JsonValueKind.False => "no",
        JsonValueKind.String => value.GetString()!,
        JsonValueKind.Number when field.EndsWith("Ms", StringComparison.Ordinal) => PolicyWords.Duration(value.GetInt64()),
        JsonValueKind.Array when ItemsOf(value) is { Count: > 0 } items => string.Join('\n', items),
        _ => value.GetRawText(),
    };
}
