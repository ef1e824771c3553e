using System.Text.Json;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Conditions;

/// <summary>Reads and validates the values with which a condition compares a fact.</summary>
internal static class FactOperands
{
    /// <summary>A fact has a known type, so a comparison that could never work is an error.</summary>
    /// <param name="leaf">A condition on a known fact, with an operand that suits its operator.</param>
    public static string? FindError(Condition leaf)
    {
        var fact = leaf.Fact!;
        if (leaf.Op == "exists" || (fact == FactPointers.Date && RelativeTime.Of(leaf) is not null))
            return null;
        if (!FactPointers.OperatorsOf(fact).Contains(leaf.Op, StringComparer.Ordinal))
            return $"For {fact}, op must be one of: {string.Join(", ", FactPointers.OperatorsOf(fact))}.";
        return ValuesIn(leaf).TrueForAll(value => Fits(leaf, value)) ? null : $"Compare {fact} with {ExpectedFor(fact)}.";
    }

    /// <summary>True if the condition compares whole users or groups, and not a part of a name.</summary>
    public static bool ComparesPrincipals(Condition leaf) =>
        leaf is { Fact: FactPointers.InitiatorGroups, Op: "contains" } or { Fact: FactPointers.InitiatorName, Op: "eq" or "ne" or "in" };

    /// <summary>The users or groups that a valid condition compares with a fact.</summary>
    public static IEnumerable<Principal> PrincipalsIn(Condition leaf) =>
        ComparesPrincipals(leaf) ? ValuesIn(leaf).Select(value => PrincipalOf(value.GetString(), KindOf(leaf))!) : [];

    /// <summary>Reads a user or group with or without its prefix.</summary>
    /// <returns>Null if the name is invalid or has the prefix of another kind.</returns>
    public static Principal? PrincipalOf(string? name, PrincipalKind kind)
    {
        if (Principal.TryParse(name, out var prefixed))
            return prefixed.Kind == kind ? prefixed : null;
        var prefix = kind == PrincipalKind.User ? "user:" : "group:";
        if (name is null || name.StartsWith(prefix, StringComparison.OrdinalIgnoreCase))
            return null;
        return Principal.TryParse(prefix + name, out var principal) ? principal : null;
    }

    private static PrincipalKind KindOf(Condition leaf) =>
        leaf.Fact == FactPointers.InitiatorName ? PrincipalKind.User : PrincipalKind.Group;

    public static List<JsonElement> ValuesIn(Condition leaf)
    {
        var value = leaf.Value!.Parse();
        return leaf.Op == "in" ? [.. value.EnumerateArray()] : [value];
    }

    private static bool Fits(Condition leaf, JsonElement value) => (leaf.Fact, value.ValueKind) switch
    {
        (FactPointers.Hour, JsonValueKind.Number) => IsHour(value.GetDouble(), leaf.Op),
        (FactPointers.Weekday, JsonValueKind.String) => FactPointers.Weekdays.Contains(value.GetString(), StringComparer.Ordinal),
        (FactPointers.Date, JsonValueKind.String) => CalendarDate.Parse(value.GetString()) is not null,
        (_, JsonValueKind.String) when ComparesPrincipals(leaf) => PrincipalOf(value.GetString(), KindOf(leaf)) is not null,
        (FactPointers.InitiatorName, JsonValueKind.String) => leaf.Op == "matches" || CanBeInName(value.GetString()!, leaf.Op),
        _ => false,
    };

    /// <summary>Under <c>not</c>, a string that no name can contain would approve everyone.</summary>
    private static bool CanBeInName(string part, string? op) =>
        !part.Any(char.IsAsciiLetterUpper) && (op != "startsWith" || part.StartsWith("user:", StringComparison.Ordinal));

    /// <summary>The hour 24 can end a range.</summary>
    private static bool IsHour(double hour, string? op)
    {
        var last = op is "eq" or "ne" or "in" ? 23 : 24;
        return double.IsInteger(hour) && hour >= 0 && hour <= last;
    }

    private static string ExpectedFor(string fact) => fact switch
    {
        FactPointers.Hour => "a whole number from 0 to 23",
        FactPointers.Weekday => $"one of: {string.Join(", ", FactPointers.Weekdays)}",
        FactPointers.Date => "a date, such as \"2027-01-31\"",
        FactPointers.InitiatorName => "a user, such as \"user:ann@company.com\". The name starts with user: and is lowercase",
        _ => "a group, such as \"group:leads\"",
    };
}
