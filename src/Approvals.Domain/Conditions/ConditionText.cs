namespace Approvals.Domain.Conditions;

/// <summary>Describes a condition in words, such as <c>amount is greater than 10000</c>.</summary>
public static class ConditionText
{
    private const string VerifiedClaim = "verified claim";

    private const int MaxQuoted = 100;

    private static readonly Dictionary<string, string> Operators = new(StringComparer.Ordinal)
    {
        ["eq"] = "is",
        ["ne"] = "is not",
        ["lt"] = "is less than",
        ["le"] = "is at most",
        ["gt"] = "is greater than",
        ["ge"] = "is at least",
        ["in"] = "is one of",
        ["contains"] = "contains",
        ["startsWith"] = "starts with",
        ["matches"] = "matches",
        ["runsOnly"] = "runs only",
    };

    private static readonly Dictionary<string, (string True, string False)> TimeVerbs = new(StringComparer.Ordinal)
    {
        ["lt"] = ("is earlier than", "is no earlier than"),
        ["le"] = ("is no later than", "is later than"),
        ["gt"] = ("is later than", "is no later than"),
        ["ge"] = ("is no earlier than", "is earlier than"),
    };

    /// <summary>Describes a valid condition.</summary>
    public static string Of(Condition condition) => Of(condition, "the context");

    /// <summary>The segments of a JSON Pointer, such as <c>toolCall / name</c>.</summary>
    public static string NameOf(string pointer) => NameOf(pointer, "the context");

    /// <summary>The start of a condition or value, for an error or warning that repeats it.</summary>
    internal static string Shortened(string text) =>
        text.Length <= MaxQuoted ? text : string.Concat(text.EnumerateRunes().Take(MaxQuoted - 1)) + "…";

    /// <summary>Names a value of the context in a way that cannot be mistaken for a claim or the initiator.</summary>
    internal static string NameOfPath(string pointer, string root = "the context")
    {
        var name = NameOf(pointer, root);
        var looksVerified = name.Contains(VerifiedClaim, StringComparison.OrdinalIgnoreCase)
            || name.Contains("verified initiator", StringComparison.OrdinalIgnoreCase);
        return looksVerified ? $"unverified context field “{name}”" : name;
    }

    /// <summary>Names a claim, such as <c>verified claim ref</c>.</summary>
    internal static string NameOfClaim(string pointer) =>
        pointer.Length == 0 ? $"the set of {VerifiedClaim}s" : $"{VerifiedClaim} {NameOf(pointer)}";

    /// <summary>Describes the <c>where</c> condition of <c>some</c> or <c>every</c>.</summary>
    internal static string OfEntry(Condition where) => Of(where, "the entry");

    /// <returns>Null unless the condition orders a value by a date or a relative time.</returns>
    internal static (string True, string False)? TimeVerbsOf(Condition leaf) =>
        leaf.OrdersByDate() || RelativeTime.Of(leaf) is not null ? TimeVerbs[leaf.Op!] : null;

    /// <summary>States the result of a <c>contains</c> condition on the initiator's groups.</summary>
    internal static string OfMembership(Condition leaf, bool isMember) =>
        $"the verified initiator {(isMember ? "is" : "is not")} in the group {FactOperands.PrincipalsIn(leaf).Single().Name}";

    private static string Of(Condition condition, string root) => condition switch
    {
        { All: { } all } => string.Join(" and ", all.Select(part => Part(part, root))),
        { Any: { } any } => string.Join(" or ", any.Select(part => Part(part, root))),
        { Fact: FactPointers.InitiatorGroups, Op: "contains" } => OfMembership(condition, isMember: true),
        { Not: { Fact: FactPointers.InitiatorGroups, Op: "contains" } leaf } => OfMembership(leaf, isMember: false),
        { Not: { Op: "in" } leaf } => $"{Subject(leaf, root)} is not one of {Operand(leaf)}",
        { Not: { } not } => $"not ({Of(not, root)})",
        { Some: { } list } => $"at least one entry of {NameOfPath(list, root)} matches ({OfEntry(condition.Where!)})",
        { Every: { } list } => $"every entry of {NameOfPath(list, root)} matches ({OfEntry(condition.Where!)})",
        { Op: "exists" } => $"{Subject(condition, root)} {(condition.Value?.Text == "false" ? "is absent" : "is present")}",
        _ => $"{Subject(condition, root)} {TimeVerbsOf(condition)?.True ?? Operators[condition.Op!]} {Operand(condition)}",
    };

    private static string Subject(Condition leaf, string root) => leaf switch
    {
        { Fact: { } fact } => FactPointers.NameOf(fact),
        { Claim: { } claim } => NameOfClaim(claim),
        _ => NameOfPath(leaf.Path!, root),
    };

    private static string Operand(Condition leaf)
    {
        if (leaf.Fact == FactPointers.Weekday)
            return string.Join(", ", FactOperands.ValuesIn(leaf).Select(day => DayOf(day.ToString())));
        if (leaf.Fact == FactPointers.Hour)
            return string.Join(", ", FactOperands.ValuesIn(leaf).Select(hour => hour.GetRawText()));
        return RelativeTime.Of(leaf)?.Describe() ?? leaf.Value?.Text ?? "null";
    }

    private static string DayOf(string abbreviation) =>
        Enum.GetNames<DayOfWeek>().FirstOrDefault(day => day.StartsWith(abbreviation, StringComparison.OrdinalIgnoreCase), abbreviation);

    private static string Part(Condition condition, string root) => condition.All is null && condition.Any is null ? Of(condition, root) : $"({Of(condition, root)})";

    private static string NameOf(string pointer, string root) => pointer.Length == 0
        ? root
        : string.Join(" / ", JsonPointer.Names(pointer));
}
