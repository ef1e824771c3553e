using Approvals.Application.Reading;
using Approvals.Application.Statistics;
using Approvals.Http.Answers;
using Approvals.Http.Queries;
using Approvals.Web.Components;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Statistics;

/// <summary>The statistics page for auditors and operators: what waits and for whom, how many requests are decided, and how fast.</summary>
internal static class StatisticsPages
{
    private const int MaxDays = 3_653;

    public static void MapStatisticsPage(this RouteGroupBuilder pages) => pages.MapGet("/statistics", Show);

    private static async Task<IResult> Show(HttpContext context, IApprovalReader reader, IDecisionCounts counts, TimeProvider time)
    {
        if (!context.Person().ReadsEverything)
            return Page.Of<ErrorPage>(ErrorModel.NotAllowed("auditor"), StatusCodes.Status403Forbidden);
        var query = new QueryReader(context.Request);
        var now = time.GetUtcNow();
        var today = new DateTimeOffset(now.UtcDateTime.Date, TimeSpan.Zero);
        var (from, to) = PeriodOf(query, today);
        var automatic = AutomaticChoice.Read(query);
        var service = NameOf(query, "service");
        var environment = NameOf(query, "environment");
        var filter = new StatisticsFilter
        {
            From = from,
            To = to,
            IsAutomatic = automatic.InEffect(isSpecific: service is not null || environment is not null).IsAutomatic,
            CountsEveryDeployment = automatic == AutomaticChoice.Default,
            Policy = NameOf(query, "policy"),
            Service = service,
            Environment = environment,
        };
        var waiting = Part.TryAsync(
            WaitingRequests.ReadAsync(reader, context.DatabaseClock(), context.Person(), filter, context.RequestAborted));
        var figures = Part.TryAsync(reader.StatisticsAsync(filter, context.RequestAborted));
        var perDay = Part.TryAsync(counts.PerDayAsync(filter, context.RequestAborted));
        return Page.Of<StatisticsPage>(new StatisticsModel((to - from).Days, now)
        {
            Last = DateOnly.FromDateTime(to.UtcDateTime).AddDays(-1),
            Automatic = automatic,
            Policy = filter.Policy,
            Service = service,
            Environment = environment,
            Waiting = await waiting,
            Report = await figures,
            PerDay = await perDay,
            Unread = query.InvalidValues,
        });
    }

    private static string? NameOf(QueryReader query, string parameter)
    {
        var name = query.Text(parameter);
        return query.InvalidValues.Any(value => value.Name == parameter) ? null : name;
    }

    /// <summary>The dates in the address, including the last day, or else the last <c>days</c> days.</summary>
    private static (DateTimeOffset From, DateTimeOffset To) PeriodOf(QueryReader query, DateTimeOffset today)
    {
        var (days, first, last) = (query.Number("days", 1, 366, 30), DayOf("from"), DayOf("to") ?? today);
        if (first > last)
            query.Fail("from", "The start date is after the end date.");
        else if ((last - first)?.Days >= MaxDays)
            query.Fail("from", "The period must not be longer than 10 years.");
        else if (first is not null)
            return (first.Value, last.AddDays(1));
        return (last.AddDays(1 - days), last.AddDays(1));

        DateTimeOffset? DayOf(string name)
        {
            var time = query.Time(name);
            if (time?.Year is not (< 2000 or > 9000))
                return time is null ? null : new DateTimeOffset(time.Value.UtcDateTime.Date, TimeSpan.Zero);
            query.Fail(name, "The year must be between 2000 and 9000.");
            return null;
        }
    }
}
