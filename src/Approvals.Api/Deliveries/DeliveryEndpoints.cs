using Approvals.Application.Deliveries;
using Approvals.Application.Reading;
using Approvals.Domain.Principals;
using Approvals.Http.Answers;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Api.Deliveries;

/// <summary>Lists deliveries, and sends a delivery again.</summary>
internal static class DeliveryEndpoints
{
    public static void MapDeliveries(this RouteGroupBuilder api)
    {
        api.MapGet("/approvals/{id}/notifications", List).WithName("ListDeliveries")
            .WithSummary("Lists the retained notification deliveries for an approval, with their attempts. Available to anyone who can read the approval. Error "
                + "details and some recipients are visible only to auditors and operators.");
        api.MapGet("/deliveries", ListAll).RequireRole(Roles.Operator, "operator").WithName("ListRecentDeliveries")
            .WithSummary("Lists the retained deliveries of all approvals, newest first. Requires the operator role.")
            .WithQuery("status", "Filters by status.", DeliveryQuery.Statuses.Keys).WithQuery("channel", "Filters by channel, such as email.")
            .WithQuery("limit", "The maximum number of items to return.").WithQuery("cursor", "The nextCursor value from the previous page.");
        api.MapPost("/deliveries/{id}/retry", Retry).RequireRole(Roles.Operator, "operator").WithName("RetryDelivery")
            .WithSummary("Retries a delivery immediately, restarts its retry schedule, and re-enables its destination. Requires the operator role.");
    }

    private static async Task<Results<JsonAnswer<DeliveryPage>, Problem>> List(ReadRequest request, IApprovalReader reader, IDeliveryLog log) =>
        await request.FindAsync(reader) is not { } approval
            ? Problems.NotFound
            : JsonAnswer.Of(new DeliveryPage(await log.VisibleAsync(approval, request.Caller, request.Context.RequestAborted)));

    private static async Task<JsonAnswer<DeliveryList>> ListAll(DeliveryQuery query, IRecentDeliveries deliveries, CancellationToken cancellationToken) =>
        JsonAnswer.Of(await query.ListAsync(deliveries, cancellationToken));

    private static async Task<Results<JsonAnswer<DeliveryRecord>, Problem>> Retry(ChangeRequest request, DeliveryRetries retries) =>
        await retries.RetryAsync(request.Id, request.Context.GetRequiredCaller(), request.Key?.Scope, request.Context.RequestAborted)
            is { } delivery
            ? JsonAnswer.Of(delivery)
            : new Problem(ErrorKind.NotFound, "The delivery does not exist.");
}
