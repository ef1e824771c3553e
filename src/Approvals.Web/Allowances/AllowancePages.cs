using Approvals.Application.Allowances;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Allowances;

/// <summary>The page that lists what a person allows, or is allowed. Operators and auditors see all allowances.</summary>
internal static class AllowancePages
{
    public static void MapAllowancePage(this RouteGroupBuilder pages) => pages.MapGet("/allowances", Show);

    private static async Task<IResult> Show(HttpContext context, AllowanceService allowances, ActiveAllowances active, TimeProvider time)
    {
        var (caller, aborted) = (context.Person(), context.RequestAborted);
        var found = caller.ReadsEverything ? await active.AllAsync(aborted) : await allowances.InForceAsync(caller, aborted);
        return Page.Of<AllowancesPage>(new AllowancesModel(found, time.GetUtcNow()));
    }
}
