using Approvals.Application.Audit;
using Approvals.Application.Signing;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Audit;

/// <summary>The audit page for auditors and operators: the signed roots of the journal, and how to verify them.</summary>
internal static class AuditPages
{
    /// <summary>About a quarter of a year.</summary>
    private const int Shown = 90;

    public static void MapAuditPage(this RouteGroupBuilder pages) => pages.MapGet("/audit", Show);

    private static async Task<IResult> Show(HttpContext context, IAuditRootStore store, ReceiptKeys keys)
    {
        if (!context.Person().ReadsEverything)
            return Page.Of<ErrorPage>(ErrorModel.NotAllowed("auditor"), StatusCodes.Status403Forbidden);
        var stored = await store.AllAsync(context.RequestAborted);
        var book = RootComparison.Read(stored, [], await keys.PublicAsync(context.RequestAborted));
        return Page.Of<AuditPage>(new AuditModel(stored.Count, [.. book.Roots.Reverse().Take(Shown)], book.Faults));
    }
}
