using System.Text.Json;

namespace Approvals.Web.PolicyEditor;

/// <summary>The units in which the form takes an operand such as <c>{"now": "-P30D"}</c>. A unit is a duration with # as amount.</summary>
internal static class RelativeDateUnits
{
    public static IReadOnlyList<(string Unit, string Label)> All { get; } =
    [
        ("-PT#H", "Hours ago"), ("-P#D", "Days ago"), ("-P#W", "Weeks ago"), ("-P#M", "Months ago"), ("-P#Y", "Years ago"),
        ("PT#H", "Hours ahead"), ("P#D", "Days ahead"), ("P#W", "Weeks ahead"), ("P#M", "Months ahead"), ("P#Y", "Years ahead"),
    ];

    public static bool Contains(string unit) => All.Any(option => option.Unit == unit);

    public static string OperandOf(string amount, string unit) =>
        $"{{\"now\":{PolicyJson.Quote(unit.Replace("#", amount, StringComparison.Ordinal))}}}";

    /// <returns>Null if the operand is not a relative date in one of these units.</returns>
    public static (string Amount, string Unit)? Split(JsonElement operand)
    {
        var json = PolicyJson.WriteCompact(operand);
        var amount = string.Concat(json.Where(char.IsAsciiDigit));
        var unit = All.Select(option => option.Unit).FirstOrDefault(candidate => OperandOf(amount, candidate) == json);
        return unit is null ? null : (amount, unit);
    }
}
