using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Approvals.Domain.Conditions;

/// <summary>The operand <c>{"now": "-P30D"}</c>: an ISO 8601 duration from the creation of a request.</summary>
public sealed partial class RelativeTime
{
    private static readonly string[] Units = ["year", "month", "week", "day", "hour", "minute", "second"];

    private readonly Match duration;

    private RelativeTime(Match duration) => this.duration = duration;

    /// <summary>The duration as it was written.</summary>
    public string Text => duration.Value;

    private bool IsPast => Text.StartsWith('-');

    /// <summary>Only the ordering operators take a relative time. The others compare such an object literally.</summary>
    /// <returns>Null if the condition has any other operand.</returns>
    public static RelativeTime? Of(Condition leaf)
    {
        if (!leaf.IsOrdering() || leaf.Value?.Parse() is not { ValueKind: JsonValueKind.Object } value)
            return null;
        if (value.GetPropertyCount() != 1 || !value.TryGetProperty("now", out var text) || text.ValueKind != JsonValueKind.String)
            return null;
        var match = Duration().Match(text.GetString()!);
        return match.Success ? new RelativeTime(match) : null;
    }

    /// <summary>The time in words, such as <c>30 days before the request</c>.</summary>
    public string Describe()
    {
        var parts = Units.Select(unit => (Unit: unit, Count: Math.Abs(CountOf(unit))))
            .Where(part => part.Count > 0)
            .Select(part => part.Count == 1 ? $"1 {part.Unit}" : $"{part.Count} {part.Unit}s")
            .ToList();
        var direction = IsPast ? "before" : "after";
        return parts.Count == 0 ? "the time of the request" : $"{string.Join(' ', parts)} {direction} the request";
    }

    /// <summary>Years and months follow the calendar at the start's offset. A day has 24 hours.</summary>
    /// <returns>Null if the result is outside the years 1 to 9999.</returns>
    internal DateTimeOffset? From(DateTimeOffset start)
    {
        try
        {
            var rest = new TimeSpan((7 * CountOf("week")) + CountOf("day"), CountOf("hour"), CountOf("minute"), CountOf("second"));
            return start.AddMonths((12 * CountOf("year")) + CountOf("month")) + rest;
        }
        catch (ArgumentOutOfRangeException)
        {
            return null;
        }
    }

    private int CountOf(string unit)
    {
        var digits = duration.Groups[unit];
        var count = digits.Success ? int.Parse(digits.ValueSpan, CultureInfo.InvariantCulture) : 0;
        return IsPast ? -count : count;
    }

    [GeneratedRegex(
        @"\A[+-]?P(?!\z)((?<year>[0-9]{1,3})Y)?((?<month>[0-9]{1,3})M)?((?<week>[0-9]{1,4})W)?((?<day>[0-9]{1,5})D)?"
        + @"(T(?!\z)((?<hour>[0-9]{1,6})H)?((?<minute>[0-9]{1,7})M)?((?<second>[0-9]{1,9})S)?)?\z",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex Duration();
}
