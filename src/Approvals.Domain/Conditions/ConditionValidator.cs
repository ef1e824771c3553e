using System.Text.Json;
using Approvals.Domain.Json;

namespace Approvals.Domain.Conditions;

/// <summary>Finds errors in an auto-approval expression before it is stored.</summary>
public static class ConditionValidator
{
    /// <summary>The values that <see cref="Condition.Op"/> may have.</summary>
    public static IReadOnlyList<string> Operators { get; } = ["eq", "ne", "lt", "le", "gt", "ge", "in", "contains", "startsWith", "matches", "exists"];

    /// <summary>The most conditions in an expression, those that contain others included.</summary>
    public const int MaxConditions = 200;

    /// <summary>The most conditions with <c>matches</c>. A pattern costs much more than a comparison.</summary>
    public const int MaxPatterns = 20;

    /// <summary>A sentence about the first error; null if there is none.</summary>
    public static string? FindError(Condition? condition)
    {
        if (Count(condition, _ => true) > MaxConditions)
            return $"Must have at most {MaxConditions} conditions.";
        return Count(condition, part => part.Op == "matches") > MaxPatterns ? $"At most {MaxPatterns} conditions can use the matches operator." : ErrorIn(condition);
    }

    private static int Count(Condition? condition, Func<Condition, bool> isCounted) => condition is null
        ? 0
        : (isCounted(condition) ? 1 : 0) + Count(condition.Not, isCounted)
            + (condition.All ?? []).Sum(part => Count(part, isCounted)) + (condition.Any ?? []).Sum(part => Count(part, isCounted));

    private static string? ErrorIn(Condition? condition)
    {
        if (condition is null)
            return "A condition must not be null.";
        var kinds = new object?[] { condition.All, condition.Any, condition.Not, condition.Op ?? condition.Path }.Count(part => part is not null);
        if (kinds != 1)
            return "A condition must have exactly one of: all, any, not, or path with op.";
        if (condition.All is { } all)
            return ErrorInList(all);
        if (condition.Any is { } any)
            return ErrorInList(any);
        return condition.Not is { } not ? ErrorIn(not) : ErrorInLeaf(condition);
    }

    // An empty "all" would hold for every context, and nobody intends that.
    private static string? ErrorInList(IReadOnlyList<Condition> parts) =>
        parts.Count == 0 ? "all and any require at least one condition." : parts.Select(ErrorIn).FirstOrDefault(fault => fault is not null);

    private static string? ErrorInLeaf(Condition leaf)
    {
        if (leaf.Path is null || !JsonPointer.IsValid(leaf.Path))
            return "path must be a JSON Pointer, such as /environment.";
        if (leaf.Op is null || !Operators.Contains(leaf.Op))
            return $"op must be one of: {string.Join(", ", Operators)}.";
        var value = leaf.Value?.Parse();
        if (value is { } given && !HasCanonicalForm(given))
            return "value contains a number outside the range of an IEEE 754 double.";
        return leaf.Op switch
        {
            "exists" => value is null or { ValueKind: JsonValueKind.True or JsonValueKind.Null } ? null : "exists does not take a value. To test for a missing value, wrap the condition in not.",
            _ when value is null => $"{leaf.Op} requires a value.",
            // A variable that was not set leaves an empty text, and that would approve every request.
            "contains" or "startsWith" or "matches" when value is { ValueKind: JsonValueKind.String } text && text.GetString()!.Length == 0 =>
                $"{leaf.Op} requires a non-empty string because an empty string matches everything.",
            "in" => value is { ValueKind: JsonValueKind.Array } list && list.GetArrayLength() > 0 ? null : "in requires an array with at least one value.",
            "lt" or "le" or "gt" or "ge" => value is { ValueKind: JsonValueKind.Number or JsonValueKind.String } ? null : $"{leaf.Op} requires a number or a string.",
            "startsWith" => value is { ValueKind: JsonValueKind.String } ? null : "startsWith requires a string.",
            "matches" => value is { ValueKind: JsonValueKind.String } text && SafePattern.IsValid(text.GetString()!)
                ? null
                : "matches requires a regular expression without lookarounds or backreferences.",
            _ => null,
        };
    }

    /// <summary>A condition is part of the policy, which is hashed in canonical form (RFC 8785).</summary>
    private static bool HasCanonicalForm(JsonElement value)
    {
        try
        {
            CanonicalJson.Write(value);
            return true;
        }
        catch (FormatException)
        {
            return false;
        }
    }
}
