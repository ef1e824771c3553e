namespace Approvals.Domain.Conditions;

/// <summary>The values that <see cref="Condition.Fact"/> can have.</summary>
public static class FactPointers
{
    public const string Hour = "/time/hour";
    public const string Weekday = "/time/weekday";
    public const string Date = "/time/date";
    public const string InitiatorName = "/initiator/name";
    public const string InitiatorGroups = "/initiator/groups";

    public static IReadOnlyList<string> All { get; } = [Hour, Weekday, Date, InitiatorName, InitiatorGroups];

    public static IReadOnlyList<string> Weekdays { get; } = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

    /// <summary>True for a fact that depends on the policy's time zone.</summary>
    public static bool IsTime(string? fact) => fact is Hour or Weekday or Date;

    /// <summary>The subject of a sentence about the fact.</summary>
    public static string NameOf(string fact) => fact switch
    {
        Hour => "the hour",
        Weekday => "the weekday",
        Date => "the date",
        InitiatorName => "the verified initiator",
        _ => "the verified initiator's group list",
    };

    /// <summary>The operators that can compare the fact with a value.</summary>
    public static IReadOnlyList<string> OperatorsOf(string fact) => fact switch
    {
        Hour or Date => ["eq", "ne", "lt", "le", "gt", "ge", "in"],
        Weekday => ["eq", "ne", "in"],
        InitiatorName => ["eq", "ne", "in", "contains", "startsWith", "matches"],
        _ => ["contains"],
    };
}
