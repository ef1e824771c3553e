using System.Globalization;

namespace Approvals.Web.Components;

/// <summary>A named period of whole days, including the last day.</summary>
public sealed record DateRange(string Name, DateOnly From, DateOnly To)
{
    public string Query => string.Create(CultureInfo.InvariantCulture, $"from={From:yyyy-MM-dd}&to={To:yyyy-MM-dd}");

    public static IReadOnlyList<DateRange> Presets(DateOnly today)
    {
        var month = new DateOnly(today.Year, today.Month, 1);
        var (quarter, year) = (month.AddMonths(-((today.Month - 1) % 3)), new DateOnly(today.Year, 1, 1));
        return
        [
            new("Last 7 days", today.AddDays(-6), today),
            new("Last 30 days", today.AddDays(-29), today),
            new("Last 90 days", today.AddDays(-89), today),
            new("Last month", month.AddMonths(-1), month.AddDays(-1)),
            new("This quarter", quarter, today),
            new("Last quarter", quarter.AddMonths(-3), quarter.AddDays(-1)),
            new("Last year", year.AddYears(-1), year.AddDays(-1)),
        ];
    }
}
