using System.Globalization;

namespace Approvals.Web.Statistics;

/// <summary>Counts, shares and durations as text for people.</summary>
internal static class NumberText
{
    private const string None = "–";

    public static string Number(long count) => count.ToString("N0", CultureInfo.InvariantCulture);

    /// <summary>Such as <c>1 request</c> or <c>1,200 requests</c>.</summary>
    public static string Count(long count, string noun) => $"{Number(count)} {noun}{(count == 1 ? "" : "s")}";

    /// <summary>A share of 0 to 1 in percent. Only nothing is 0%, and only all is 100%.</summary>
    public static string Share(double share) => share switch
    {
        > 0 and < 0.001 => "under 0.1%",
        > 0.999 and < 1 => "over 99.9%",
        _ => share.ToString("0.0%", CultureInfo.InvariantCulture),
    };

    /// <param name="ms">Milliseconds; null when there is no value.</param>
    public static string Duration(double? ms) => ms is not { } value ? None : TimeSpan.FromMilliseconds(value) switch
    {
        { TotalSeconds: < 1 } => string.Create(CultureInfo.InvariantCulture, $"{value:0} ms"),
        { TotalMinutes: < 1 } span => string.Create(CultureInfo.InvariantCulture, $"{span.TotalSeconds:0.#} s"),
        { TotalHours: < 1 } span => string.Create(CultureInfo.InvariantCulture, $"{span.TotalMinutes:0.#} min"),
        { TotalDays: < 2 } span => string.Create(CultureInfo.InvariantCulture, $"{span.TotalHours:0.#} h"),
        var span => string.Create(CultureInfo.InvariantCulture, $"{span.TotalDays:0.#} days"),
    };
}
