using Approvals.Api.Commands;
using Approvals.Application.Freezes;
using Approvals.Application.Reading;
using Approvals.Application.Timers;
using Approvals.Common.Text;
using Approvals.Domain;
using Approvals.Domain.Holds;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Http.Answers;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;
using Approvals.Http.Queries;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Api.Freezes;

/// <summary>Starts, lists and lifts freezes, and exempts requests from them.</summary>
internal static class FreezeEndpoints
{
    public static IServiceCollection AddFreezes(this IServiceCollection services) =>
        services.AddSingleton<FreezeService>().AddSingleton<FreezeScheduleService>();

    public static void MapFreezes(this RouteGroupBuilder api)
    {
        var freezes = api.MapGroup("/freezes");
        freezes.MapGet("", List).WithName("Freezes").WithSummary("Lists the current and planned freezes.");
        api.MapPost("/approvals/{id}/exempt", Exempt).WithName("Exempt")
            .WithSummary("Exempts a request or approval from the current freezes. Requires the operator role.")
            .ProducesProblem(HttpCommands.Refusals).ProducesProblem(ErrorKind.ApprovalRequired);

        var operators = freezes.MapGroup("").RequireRole(Roles.Operator, "operator");
        operators.MapPost("", Start).WithName("StartFreeze").WithSummary("Starts or plans a freeze. Requires the operator role.")
            .Accepts<FreezeSpec>(JsonAnswer.ContentType).Produces<FreezeView>(201);
        operators.MapGet("/{id}/releases", PreviewLift).WithName("PreviewLift")
            .WithQuery("olderThan", "A request's ID. Keeps only the older requests that could still start after it, and undo it.")
            .WithSummary("Lists up to 100 requests that lifting the freeze would release, with their total. Requires the operator role.");
        operators.MapDelete("/{id}", Lift).WithName("LiftFreeze").WithSummary("Lifts a freeze. Requires the operator role.")
            .Produces(204, "The freeze has ended.").ProducesProblem(ErrorKind.ApprovalRequired);
    }

    private static async Task<JsonAnswer<FreezeList>> List(FreezeService freezes, DatabaseClock clock, CancellationToken cancellationToken)
    {
        var found = await freezes.ListAsync(cancellationToken);
        var now = clock.RequireNow();
        return JsonAnswer.Of(new FreezeList([.. found.Select(freeze => FreezeView.Of(freeze, freeze.IsActiveAt(now)))]));
    }

    private static Task<Results<ApprovalAnswer, Problem>> Exempt(CommandRequest<ExemptBody> request, HttpCommands commands) =>
        commands.SendAsync(request, request.Body.CommandOf(request.Caller));

    private static async Task<Results<JsonAnswer<FreezeView>, Problem>> Start(FreezeRequest request, FreezeService freezes)
    {
        var context = request.Context;
        var (freeze, refusal, isNew) =
            await freezes.StartAsync(request.Spec, context.GetRequiredCaller(), request.Key, context.RequestAborted);
        if (freeze is null)
            return Problems.Of(refusal!, null);
        var warnings = await freezes.WarningsOfAsync(freeze, context.RequestAborted);
        return JsonAnswer.Of(FreezeView.Of(freeze, freezes.IsActive(freeze)) with { Warnings = warnings }, isNew ? 201 : 200);
    }

    private static async Task<Results<JsonAnswer<ReleaseList>, Problem>> PreviewLift(
        ReadRequest request, FreezeService freezes, DatabaseClock clock, IApprovalReader reader)
    {
        var query = new QueryReader(request.Context.Request);
        var hotfixId = query.Id("olderThan");
        query.ThrowIfInvalid();
        var hotfix = hotfixId is { } id ? await reader.FindAsync(id, request.Caller, request.Context.RequestAborted) : null;
        if (hotfixId is not null && hotfix is null)
            return Problems.Of(Refusal.NotFound, null);
        if (await freezes.PreviewLiftAsync(request.Id, hotfix, request.Context.RequestAborted) is not { } preview)
            return Problems.Of(FreezeService.NotFound, null);
        var items = preview.Items.Select(clock.ListItemOf).ToList();
        var note = string.Join(' ', preview.Remaining.Select(DescribeRemaining).Append(preview.Note));
        return JsonAnswer.Of(new ReleaseList(items, preview.Total, items.ConvertAll(NoticesOf), note));

        IReadOnlyList<string> NoticesOf(ApprovalView item) =>
            [.. preview.Notices[item.Id].Select(notice => notice.Text(at => LocalTime.Text(at, NamedTimeZone.Utc)))];
    }

    private static string DescribeRemaining(Freeze freeze)
    {
        var scope = new FreezeScope(freeze.Policies, freeze.Except, freeze.Environments, freeze.Services);
        var end = freeze.Until is { } until ? LocalTime.Text(until, NamedTimeZone.Utc) : "it is lifted";
        return $"Another freeze still holds {scope.DescribeInSentence()}, until {end}.";
    }

    private static async Task<Results<NoContent, Problem>> Lift(ChangeRequest request, FreezeService freezes)
    {
        var refusal = await freezes.LiftAsync(request.Id, request.Caller, request.Context.RequestAborted);
        return refusal is null ? TypedResults.NoContent() : Problems.Of(refusal, null);
    }
}

public sealed record FreezeRequest(HttpContext Context, FreezeSpec Spec, IdempotencyKey? Key)
{
    public static async ValueTask<FreezeRequest> BindAsync(HttpContext context)
    {
        var body = await BodyReader.ReadAsync<FreezeSpec>(context);
        return new FreezeRequest(context, body.Value, body.Key);
    }
}
