using Approvals.Application.Freezes;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Http.Addresses;
using Approvals.Http.Errors;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Freezes;

/// <summary>The pages on which everyone sees a schedule's occurrences, and operators remove the schedule.</summary>
internal static class FreezeSchedulePages
{
    private const string Route = "/freezes/schedules/{id}";

    private static IResult NotFound => Page.Of<ErrorPage>(
        new ErrorModel(404, "Schedule not found", "It may have been removed.") { ExitPath = "/freezes", ExitLabel = "View freezes" },
        StatusCodes.Status404NotFound);

    public static string PathOf(Guid schedule) => $"/freezes/schedules/{schedule}";

    public static void MapFreezeSchedulePages(this RouteGroupBuilder pages)
    {
        pages.MapGet(Route, Show);
        var operators = pages.For(Roles.Operator, "operator");
        operators.MapGet(Route + "/remove", ShowRemoval);
        operators.MapForms().MapPost(Route + "/remove", Remove);
    }

    private static async Task<IResult> Show(HttpContext context, string id, FreezeScheduleService schedules) =>
        await FindAsync(context, id, schedules) is { } listed ? Page.Of<SchedulePage>(listed) : NotFound;

    private static async Task<IResult> ShowRemoval(HttpContext context, string id, FreezeScheduleService schedules, FreezeService freezes)
    {
        if (await FindAsync(context, id, schedules) is not { } listed)
            return NotFound;
        var current = listed.Occurrences.FirstOrDefault(freezes.IsActive);
        var preview = current is null ? null : await freezes.PreviewLiftAsync(current.Id, hotfix: null, context.RequestAborted);
        return Page.Of<RemoveSchedulePage>(new RemoveScheduleModel(listed.Schedule, preview));
    }

    private static async Task<IResult> Remove(HttpContext context, string id, FreezeScheduleService schedules)
    {
        if (!Guid.TryParseExact(id, "D", out var schedule))
            return NotFound;
        if (await schedules.RemoveAsync(schedule, context.Person(), context.RequestAborted) is not { } refusal)
            return new SeeOther("/freezes");
        var problem = Problems.Of(refusal, null);
        return refusal.Code == RefusalCode.NotFound ? NotFound : Page.Of<ErrorPage>(ErrorModel.Of(problem, context), problem.Status);
    }

    internal static async Task<ListedSchedule?> FindAsync(HttpContext context, string id, FreezeScheduleService schedules)
    {
        if (!Guid.TryParseExact(id, "D", out var schedule))
            return null;
        var all = await schedules.ListAsync(context.Person(), context.RequestAborted);
        return all.FirstOrDefault(listed => listed.Schedule.Id == schedule);
    }
}
