using Approvals.Application.Allowances;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Allowances;

/// <summary>The page that lists what a person allows, or is allowed.</summary>
internal static class AllowancePages
{
    public static void MapAllowancePage(this RouteGroupBuilder pages) => pages.MapGet("/allowances", Show);

    private static async Task<IResult> Show(HttpContext context, AllowanceService allowances, TimeProvider time) =>
        Page.Of<AllowancesPage>(new AllowancesModel(await allowances.InForceAsync(context.Person(), context.RequestAborted), time.GetUtcNow()));
}
