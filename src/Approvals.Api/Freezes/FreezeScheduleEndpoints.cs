using Approvals.Api.Commands;
using Approvals.Application.Freezes;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Holds;
using Approvals.Domain.Principals;
using Approvals.Http.Answers;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Api.Freezes;

/// <summary>Creates, lists and removes weekly freeze schedules.</summary>
internal static class FreezeScheduleEndpoints
{
    public static void MapFreezeSchedules(this RouteGroupBuilder api)
    {
        var schedules = api.MapGroup("/freeze-schedules");
        schedules.MapGet("", List).WithName("FreezeSchedules").WithSummary("Lists the weekly freeze schedules.");

        var operators = schedules.MapGroup("").RequireRole(Roles.Operator, "operator");
        operators.MapPost("", Create).WithName("CreateFreezeSchedule")
            .WithSummary("Creates a freeze that repeats every week. Requires the operator role.")
            .Accepts<FreezeScheduleSpec>(JsonAnswer.ContentType).Produces<FreezeScheduleView>(201);
        operators.MapDelete("/{id}", Remove).WithName("RemoveFreezeSchedule")
            .WithSummary("Removes a schedule, and lifts its current and planned freezes. Requires the operator role.")
            .Produces(204, "The schedule is removed.").ProducesProblem(ErrorKind.ApprovalRequired);
    }

    private static async Task<JsonAnswer<FreezeScheduleList>> List(
        HttpContext context, FreezeScheduleService schedules, DatabaseClock clock)
    {
        var found = await schedules.ListAsync(context.GetRequiredCaller(), context.RequestAborted);
        return JsonAnswer.Of(new FreezeScheduleList([.. found.Select(listed => FreezeScheduleView.Of(listed, clock.RequireNow()))]));
    }

    private static async Task<Results<JsonAnswer<FreezeScheduleView>, Problem>> Create(
        FreezeScheduleRequest request, FreezeScheduleService schedules, DatabaseClock clock)
    {
        var context = request.Context;
        var (listed, refusal, isNew) =
            await schedules.CreateAsync(request.Spec, context.GetRequiredCaller(), request.Key, context.RequestAborted);
        if (listed is null)
            return Problems.Of(refusal!, null);
        return JsonAnswer.Of(FreezeScheduleView.Of(listed, clock.RequireNow()), isNew ? 201 : 200);
    }

    private static async Task<Results<NoContent, Problem>> Remove(ChangeRequest request, FreezeScheduleService schedules)
    {
        var refusal = await schedules.RemoveAsync(request.Id, request.Caller, request.Context.RequestAborted);
        return refusal is null ? TypedResults.NoContent() : Problems.Of(refusal, null);
    }
}

public sealed record FreezeScheduleRequest(HttpContext Context, FreezeScheduleSpec Spec, IdempotencyKey? Key)
{
    public static async ValueTask<FreezeScheduleRequest> BindAsync(HttpContext context)
    {
        var body = await BodyReader.ReadAsync<FreezeScheduleSpec>(context);
        return new FreezeScheduleRequest(context, body.Value, body.Key);
    }
}
