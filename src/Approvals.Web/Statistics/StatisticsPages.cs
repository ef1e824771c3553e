using Approvals.Application.Reading;
using Approvals.Application.Statistics;
using Approvals.Http.Queries;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Statistics;

/// <summary>The statistics page for auditors and operators: what waits and for whom, how many requests are decided, and how fast.</summary>
internal static class StatisticsPages
{
    public static void MapStatisticsPage(this RouteGroupBuilder pages) => pages.MapGet("/statistics", Show);

    private static async Task<IResult> Show(HttpContext context, IApprovalReader reader, IDecisionCounts counts, TimeProvider time)
    {
        if (!context.Person().ReadsEverything)
            return Page.Of<ErrorPage>(ErrorModel.NotAllowed("auditor"), StatusCodes.Status403Forbidden);
        var query = new QueryReader(context.Request);
        var days = query.Number("days", 1, 366, 30);
        var now = time.GetUtcNow();
        var today = new DateTimeOffset(now.UtcDateTime.Date, TimeSpan.Zero);
        var (from, to) = (today.AddDays(1 - days), today.AddDays(1));
        var waiting = Part.TryAsync(WaitingRequests.ReadAsync(reader, context.Person(), context.RequestAborted));
        var figures = Part.TryAsync(reader.StatisticsAsync(from, to, context.RequestAborted));
        var perDay = Part.TryAsync(counts.PerDayAsync(from, to, context.RequestAborted));
        return Page.Of<StatisticsPage>(new StatisticsModel(days, now) { Waiting = await waiting, Report = await figures, PerDay = await perDay, Unread = query.InvalidValues });
    }
}
