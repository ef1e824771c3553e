using System.Globalization;

namespace Approvals.Domain.Conditions;

/// <summary>Reads and writes a date without a time, such as <c>2027-01-31</c>.</summary>
public static class CalendarDate
{
    private const string Format = "yyyy-MM-dd";

    public static DateOnly? Parse(string? text) =>
        DateOnly.TryParseExact(text, Format, CultureInfo.InvariantCulture, DateTimeStyles.None, out var date) ? date : null;

    /// <summary>The date at the time's own offset.</summary>
    internal static string Of(DateTimeOffset time) => time.ToString(Format, CultureInfo.InvariantCulture);

    /// <returns>Null unless both strings are dates.</returns>
    internal static int? Compare(string left, string right) =>
        Parse(left) is { } first && Parse(right) is { } second ? first.CompareTo(second) : null;
}
