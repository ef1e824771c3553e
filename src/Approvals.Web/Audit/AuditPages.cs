using Approvals.Api.Evidence;
using Approvals.Application.Audit;
using Approvals.Application.Evidence;
using Approvals.Application.Signing;
using Approvals.Domain.Principals;
using Approvals.Http.Queries;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Audit;

/// <summary>The audit pages for auditors and operators: the administration log, the evidence export and the signed roots.</summary>
internal static class AuditPages
{
    /// <summary>About a quarter of a year.</summary>
    private const int Shown = 90;

    public static void MapAuditPage(this RouteGroupBuilder pages)
    {
        var readers = pages.For(Roles.Auditor | Roles.Operator, "auditor");
        readers.MapGet("/audit", ShowLog);
        readers.MapGet("/audit/evidence", Show);
        readers.MapGet("/audit/export", Export);
    }

    private static async Task<IResult> ShowLog(HttpContext context, IAdminLogReader log, TimeProvider time)
    {
        var view = AdminLogView.Read(context.Request);
        var page = await log.ListAsync(view.ToFilter(), context.RequestAborted);
        return Page.Of<AdministrationPage>(new AdminLogModel(view, [.. page.Rows.Select(AdminLogRow.Of)], page.Next, time.GetUtcNow()));
    }

    private static async Task<IResult> Show(HttpContext context, IAuditRootStore store, ReceiptKeys keys, TimeProvider time)
    {
        var stored = await store.AllAsync(context.RequestAborted);
        var book = RootComparison.Read(stored, [], await keys.PublicAsync(context.RequestAborted));
        var query = new QueryReader(context.Request);
        var now = time.GetUtcNow();
        var today = DateOnly.FromDateTime(now.UtcDateTime);
        var from = AdminLogView.DayOf(query.Time("from")) ?? today.AddDays(-29);
        var to = AdminLogView.DayOf(query.Time("to")) ?? today;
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
        var period = new EvidencePeriod(from, AdminLogView.DayOf(last) < DateOnly.MaxValue ? last!.Value.AddDays(1) : null);
        return new EvidenceAnswer(export, context.Person(), period);
    }
}
