using Approvals.Api.Evidence;
using Approvals.Application.Audit;
using Approvals.Application.Evidence;
using Approvals.Application.Signing;
using Approvals.Domain.Principals;
using Approvals.Http.Queries;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Audit;

/// <summary>The audit page for auditors and operators: the signed roots of the journal, and how to verify them.</summary>
internal static class AuditPages
{
    /// <summary>About a quarter of a year.</summary>
    private const int Shown = 90;

    public static void MapAuditPage(this RouteGroupBuilder pages)
    {
        pages.MapGet("/audit", Show);
        pages.For(Roles.Auditor | Roles.Operator, "auditor").MapGet("/audit/export", Export);
    }

    private static async Task<IResult> Show(HttpContext context, IAuditRootStore store, ReceiptKeys keys, TimeProvider time)
    {
        if (!context.Person().ReadsEverything)
            return Page.Of<ErrorPage>(ErrorModel.NotAllowed("auditor"), StatusCodes.Status403Forbidden);
        var stored = await store.AllAsync(context.RequestAborted);
        var book = RootComparison.Read(stored, [], await keys.PublicAsync(context.RequestAborted));
        var query = new QueryReader(context.Request);
        var now = time.GetUtcNow();
        var today = DateOnly.FromDateTime(now.UtcDateTime);
        var from = DayOf(query.Time("from")) ?? today.AddDays(-29);
        var to = DayOf(query.Time("to")) ?? today;
        if (to < from)
        {
            query.Fail("from", "The start date is after the end date.");
            from = to;
        }

        return Page.Of<AuditPage>(new AuditModel(stored.Count, [.. book.Roots.Reverse().Take(Shown)], book.Faults)
        {
            Now = now,
            From = from,
            To = to,
            Unread = query.InvalidValues,
        });
    }

    /// <summary>Unlike in the API, the period includes its last day.</summary>
    private static EvidenceAnswer Export(HttpContext context, EvidenceExport export)
    {
        var query = new QueryReader(context.Request);
        var (from, last) = (query.Time("from"), query.Time("to"));
        if (last < from)
            query.Fail("from", "The start date is after the end date.");
        query.ThrowIfInvalid();
        var period = new EvidencePeriod(from, DayOf(last) < DateOnly.MaxValue ? last!.Value.AddDays(1) : null);
        return new EvidenceAnswer(export, context.Person(), period);
    }

    private static DateOnly? DayOf(DateTimeOffset? at) => at is { } time ? DateOnly.FromDateTime(time.UtcDateTime) : null;
}
