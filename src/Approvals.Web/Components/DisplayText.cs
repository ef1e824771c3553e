using System.Globalization;
using Approvals.Domain.Json;
using Approvals.Facts.Summary;

namespace Approvals.Web.Components;

/// <summary>
/// The display text for times, amounts and lists of names. <c>times.js</c> updates times in the browser and must write the same text.
/// </summary>
internal static class DisplayText
{
    public const int MaxListed = Sentence.MaxListed;

    /// <summary>A duration in one unit, rounded down: <c>3 min</c>, <c>2 h</c>, <c>5 days</c>. Days are used from 48 hours on.</summary>
    public static string Span(TimeSpan span) => span switch
    {
        { TotalMinutes: < 1 } => "under 1 min",
        { TotalHours: < 1 } => $"{(int)span.TotalMinutes} min",
        { TotalHours: < 48 } => $"{(int)span.TotalHours} h",
        _ => $"{(int)span.TotalDays} days",
    };

    public static string Ago(DateTimeOffset at, DateTimeOffset now) => now - at < TimeSpan.FromMinutes(1) ? "just now" : $"{Span(now - at)} ago";

    /// <summary>The time until a deadline. Within a day also the minutes, because whoever has 1 h 59 min has more than an hour: <c>1 h 59 min</c>.</summary>
    public static string Left(DateTimeOffset deadline, DateTimeOffset now) => (deadline - now) switch
    {
        { Ticks: <= 0 } => "overdue",
        { TotalHours: >= 1 and < 24, Minutes: > 0 } rest => $"{rest.Hours} h {rest.Minutes} min",
        var rest => Span(rest),
    };

    public static string Iso(DateTimeOffset at) => UtcJsonConverter.Text(at);

    public static string Lower<T>(T word)
        where T : struct, Enum => word.ToString().ToLowerInvariant();

    public static string Count(long count, string one, string many) => string.Create(CultureInfo.InvariantCulture, $"{count} {(count == 1 ? one : many)}");

    public static string Characters(int count) => string.Create(CultureInfo.InvariantCulture, $"{count:N0} {(count == 1 ? "character" : "characters")}");

    /// <summary>Names as a part of a sentence. Of more than 6 names it contains the first 5 and the number of the others.</summary>
    public static string List(IEnumerable<string> names)
    {
        var all = names.ToList();
        return all.Count switch
        {
            <= 1 => string.Concat(all),
            <= MaxListed => $"{string.Join(", ", all.Take(all.Count - 1))} and {all[^1]}",
            _ => string.Create(CultureInfo.InvariantCulture, $"{string.Join(", ", all.Take(MaxListed - 1))} and {all.Count - MaxListed + 1} more"),
        };
    }
}
