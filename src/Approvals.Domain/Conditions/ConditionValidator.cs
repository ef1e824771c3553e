using System.Text.Json;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Conditions;

/// <summary>Finds errors in a condition before it is stored.</summary>
public static class ConditionValidator
{
    /// <summary>The values that <see cref="Condition.Op"/> may have.</summary>
    public static IReadOnlyList<string> Operators { get; } =
        ["eq", "ne", "lt", "le", "gt", "ge", "in", "contains", "startsWith", "matches", "exists", "runsOnly"];

    /// <summary>The most conditions in an expression, those that contain others included.</summary>
    public const int MaxConditions = 200;

    /// <summary>The most conditions with <c>matches</c>. A pattern costs much more than a comparison.</summary>
    public const int MaxPatterns = 20;

    /// <summary>How deeply <c>some</c> and <c>every</c> can be nested.</summary>
    public const int MaxListDepth = 2;

    /// <summary>A sentence about the first error; null if there is none.</summary>
    public static string? FindError(Condition? condition) => FindSizeError(condition is null ? [] : [condition]) ?? ErrorIn(condition, listDepth: 0);

    /// <summary>Checks the limits for these conditions together.</summary>
    internal static string? FindSizeError(IEnumerable<Condition> conditions)
    {
        var nodes = conditions.SelectMany(condition => condition.Nodes()).Take(MaxConditions + 1).ToList();
        if (nodes.Count > MaxConditions)
            return $"Must have at most {MaxConditions} conditions.";
        return nodes.Count(node => node.Op == "matches") > MaxPatterns ? $"At most {MaxPatterns} conditions can use the matches operator." : null;
    }

    private static string? ErrorIn(Condition? condition, int listDepth)
    {
        if (condition is null)
            return "A condition must not be null.";
        if (condition is not { Some: null, Every: null, Where: null })
            return ErrorInListCondition(condition, listDepth + 1);
        var comparison = condition.Op ?? condition.Path ?? condition.Claim ?? condition.Fact;
        var kinds = new object?[] { condition.All, condition.Any, condition.Not, comparison }.Count(part => part is not null);
        if (kinds != 1)
            return "A condition must have exactly one of: all, any, not, path with op, claim with op, or fact with op.";
        if ((condition.All ?? condition.Any) is { } parts)
            return ErrorInList(parts, listDepth);
        return condition.Not is { } not ? ErrorIn(not, listDepth) : ErrorInLeaf(condition);
    }

    // An empty "all" would hold for every context, and nobody intends that.
    private static string? ErrorInList(IReadOnlyList<Condition> parts, int listDepth) =>
        parts.Count == 0 ? "all and any require at least one condition." : parts.Select(part => ErrorIn(part, listDepth)).FirstOrDefault(fault => fault is not null);

    private static string? ErrorInListCondition(Condition condition, int listDepth)
    {
        if (condition.Claim is not null)
            return "A list condition reads the context and cannot have claim. To search a list in a claim, use claim with contains.";
        if (condition.Fact is not null)
            return "A list condition reads the context and cannot have fact. To test for a group, use fact with contains.";
        if (condition is not { Where: { } where, All: null, Any: null, Not: null, Path: null, Op: null, Value: null } || (condition.Some is null) == (condition.Every is null))
            return "A list condition must have where, either some or every, and no other fields.";
        if (!JsonPointer.IsValid(condition.Some ?? condition.Every!))
            return "some and every require a JSON Pointer to a list, such as /items.";
        return listDepth > MaxListDepth ? $"some and every can be nested at most {MaxListDepth} levels deep." : ErrorIn(where, listDepth);
    }

    private static string? ErrorInPointer(Condition leaf) => leaf switch
    {
        { Path: not null, Claim: not null } =>
            "Use either path or claim, not both. path reads the context, and claim reads the verified claims of a workload token.",
        { Fact: not null } and not { Path: null, Claim: null } => "Use only one of path, claim, and fact.",
        { Fact: { } fact } when FactPointers.All.Contains(fact, StringComparer.Ordinal) => null,
        { Fact: not null } => $"fact must be one of: {string.Join(", ", FactPointers.All)}.",
        { Claim: { } claim } => ErrorInClaim(claim),
        { Path: { } path } when JsonPointer.IsValid(path) => null,
        _ => "path must be a JSON Pointer, such as /environment.",
    };

    private static string? ErrorInClaim(string claim)
    {
        if (!JsonPointer.IsValid(claim))
            return "claim must be a JSON Pointer that starts with a slash, such as /ref or /kubernetes.io/namespace.";
        if (claim.Split('/') is not [_, var name, ..] || !Workload.UnrecordedClaims.Contains(name, StringComparer.Ordinal))
            return null;
        return $"claim cannot read {name}, because a request does not record a token's aud, jti or times. "
            + "The server checks the audience and expiry when it authenticates the token.";
    }

    private static string? ErrorInLeaf(Condition leaf)
    {
        if ((ErrorInPointer(leaf) ?? ErrorInComparison(leaf)) is { } error)
            return error;
        return leaf.Fact is null ? null : FactOperands.FindError(leaf);
    }

    private static string? ErrorInComparison(Condition leaf)
    {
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
            "lt" or "le" or "gt" or "ge" => value is { ValueKind: JsonValueKind.Number or JsonValueKind.String }
                || RelativeTime.Of(leaf) is not null
                ? null
                : $"{leaf.Op} requires a number or a string, or an ISO 8601 duration in whole units, such as {{\"now\": \"-P30D\"}}.",
            "startsWith" => value is { ValueKind: JsonValueKind.String } ? null : "startsWith requires a string.",
            "matches" => value is { ValueKind: JsonValueKind.String } text
                ? SafePattern.FindError(text.GetString()!)
                : "matches requires a regular expression in a string.",
            "runsOnly" => CommandList.FindError(value.Value),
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
