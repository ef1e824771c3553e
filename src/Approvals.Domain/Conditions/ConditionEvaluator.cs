using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Domain.Json;

namespace Approvals.Domain.Conditions;

/// <summary>
/// Evaluates an auto-approval expression against a context. What cannot be judged, such as a value that is missing or of another type, is neither true nor
/// false: it is null here, and the operators of <see cref="Nullable{Boolean}"/> combine it as the three-valued logic of SQL does.
/// </summary>
public static class ConditionEvaluator
{
    /// <summary>Bytes of UTF-8. Many conditions may read the same large value, and the journal keeps what each of them saw.</summary>
    private const int MostRecorded = 1024;

    /// <summary>The most characters of a text that is compared with a pattern. <see cref="PatternBudget"/> limits all of them together.</summary>
    private const int MostMatched = 4000;

    /// <summary>Evaluates a condition in which <see cref="ConditionValidator.FindError"/> finds no error.</summary>
    public static ConditionEvaluation Evaluate(Condition condition, RawJson context)
    {
        var findings = new List<ConditionResult>();
        var held = Judge(condition, Canonical(context), findings, new PatternBudget());
        return new ConditionEvaluation(held is true, findings, held is null);
    }

    /// <summary>Evaluates every part, because the record must contain every leaf and not only those that determined the result.</summary>
    private static bool? Judge(Condition condition, JsonElement context, List<ConditionResult> findings, PatternBudget patterns) => condition switch
    {
        { All: { } all } => all.Select(part => Judge(part, context, findings, patterns)).Aggregate((bool?)true, (held, next) => held & next),
        { Any: { } any } => AnyOf(any.Select(part => Judge(part, context, findings, patterns))),
        { Not: { } not } => !Judge(not, context, findings, patterns),
        _ => Leaf(condition, context, findings, patterns),
    };

    private static bool? AnyOf(IEnumerable<bool?> parts) => parts.Aggregate((bool?)false, (held, next) => held | next);

    private static bool? Leaf(Condition condition, JsonElement context, List<ConditionResult> findings, PatternBudget patterns)
    {
        var actual = JsonPointer.Find(context, condition.Path!);
        var held = condition.Op == "exists"
            ? actual is not null
            : actual is { } value && condition.Value is { } operand ? Compare(condition.Op!, value, Canonical(operand), patterns) : null;
        var recorded = actual is { } seen && JsonMarshal.GetRawUtf8Value(seen).Length <= MostRecorded ? new RawJson(seen.GetRawText()) : null;
        findings.Add(new ConditionResult(condition.Path!, condition.Op!, condition.Value, recorded) { Held = held is true, Unknown = held is null });
        return held;
    }

    /// <summary>
    /// The value whose hash a receipt names. We compare only such values, because otherwise two contexts with the same hash could be decided differently:
    /// a cost of 99.99999999999999999999 has the hash of a cost of 100.
    /// </summary>
    private static JsonElement Canonical(RawJson json) => JsonElement.Parse(CanonicalJson.Write(json.Parse()));

    private static bool? Compare(string op, JsonElement actual, JsonElement value, PatternBudget patterns) => (op, actual.ValueKind, value.ValueKind) switch
    {
        ("eq", _, _) => Same(actual, value),
        ("ne", _, _) => !Same(actual, value),
        ("lt", _, _) => Order(actual, value) is { } order ? order < 0 : null,
        ("le", _, _) => Order(actual, value) is { } order ? order <= 0 : null,
        ("gt", _, _) => Order(actual, value) is { } order ? order > 0 : null,
        ("ge", _, _) => Order(actual, value) is { } order ? order >= 0 : null,
        ("in", _, JsonValueKind.Array) => AnyOf(value.EnumerateArray().Select(item => Same(actual, item))),
        ("contains", JsonValueKind.Array, _) => AnyOf(actual.EnumerateArray().Select(item => Same(item, value))),
        ("contains", JsonValueKind.String, JsonValueKind.String) => actual.GetString()!.Contains(value.GetString()!, StringComparison.Ordinal),
        ("startsWith", JsonValueKind.String, JsonValueKind.String) => actual.GetString()!.StartsWith(value.GetString()!, StringComparison.Ordinal),
        ("matches", JsonValueKind.String, JsonValueKind.String) => Matches(value.GetString()!, actual.GetString()!, patterns),
        _ => null,
    };

    private static bool? Matches(string pattern, string text, PatternBudget patterns)
    {
        try
        {
            return text.Length <= MostMatched ? patterns.IsMatch(pattern, text) : null;
        }
        catch (RegexMatchTimeoutException)
        {
            return null;
        }
    }

    /// <summary>Numbers are the same if all their digits are, whatever way they are written. Null for values of different types.</summary>
    private static bool? Same(JsonElement left, JsonElement right) => TypeOf(left) == TypeOf(right) ? JsonElement.DeepEquals(left, right) : null;

    private static JsonValueKind TypeOf(JsonElement value) => value.ValueKind == JsonValueKind.False ? JsonValueKind.True : value.ValueKind;

    /// <summary>Compares numbers by value and RFC 3339 times by the moment. Null for everything else, because "20000" comes before "3000" as a text.</summary>
    private static int? Order(JsonElement left, JsonElement right) => (left.ValueKind, right.ValueKind) switch
    {
        (JsonValueKind.Number, JsonValueKind.Number) => OrderOfNumbers(left, right),
        (JsonValueKind.String, JsonValueKind.String) => Rfc3339Time.Compare(left.GetString()!, right.GetString()!),
        _ => null,
    };

    /// <summary>Compares as double, and then by all digits, because different large integers may be the same double.</summary>
    private static int OrderOfNumbers(JsonElement left, JsonElement right)
    {
        var value = left.GetDouble();
        var order = value.CompareTo(right.GetDouble());
        if (order != 0)
            return order;
        var (a, b) = (CanonicalJson.Decompose(left.GetRawText()), CanonicalJson.Decompose(right.GetRawText()));
        order = a.Exponent == b.Exponent ? string.CompareOrdinal(a.Digits, b.Digits) : a.Exponent.CompareTo(b.Exponent);
        return value < 0 ? -order : order;
    }
}
