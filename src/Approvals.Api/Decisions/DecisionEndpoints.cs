using System.Globalization;
using Approvals.Api.Commands;
using Approvals.Application.Reading;
using Approvals.Application.Starting;
using Approvals.Domain;
using Approvals.Domain.Starting;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;
using Approvals.Http.Queries;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Api.Decisions;

/// <summary>Endpoints with which programs wait for the decision.</summary>
public static class DecisionEndpoints
{
    public const string StatusHeader = "Approval-Status";

    private static readonly string[] GateStatuses = ["200", "403", "404", "409", "410", "default"];

    /// <summary>Ends a long poll with 204 as soon as the pending request has a later version than this header names.</summary>
    private const string KnownVersionHeader = "Approval-Known-Version";

    public static IServiceCollection AddDecisions(this IServiceCollection services) => services.AddSingleton<DecisionWait>();

    public static void MapDecisions(this RouteGroupBuilder approvals)
    {
        approvals.MapGet("/{id}/decision", Decision).WithName("AwaitDecision").WithSummary("Waits for the decision (long polling). Returns 204 if the request is still pending.")
            .ProducesProblem(ErrorKind.Expired).WithResponseHeader("410", StatusHeader, "The value is expired.")
            .ProducesProblem(ErrorKind.Frozen).WithResponseHeader("409", StatusHeader, "The value is pending.")
            .Produces(204, "The request is still pending. Poll again.").WithResponseHeader("204", "ETag", ResponseHeader.Version)
            .WithHeader(KnownVersionHeader, "Return 204 as soon as the pending request has a later version.")
            .WithQuery("wait", "How long to wait for a decision, in seconds, from 0 to 60. Defaults to 0.");
        approvals.MapGet("/{id}/gate", Gate).WithName("Gate").WithSummary("Waits for the decision and reports it as an HTTP status code, for workflow engines "
            + "that cannot read the body. An unknown approval returns 410 without an Approval-Status header.")
            .Produces<ApprovalView>(403).Produces<ApprovalView>(404).Produces<ApprovalView>(410).ProducesProblem(ErrorKind.Frozen)
            .WithMetadata(new FurtherContent("403", "", Problem.ContentType, nameof(ProblemDocument)), new FurtherContent("410", "", Problem.ContentType, nameof(ProblemDocument)))
            .WithMetadata(new FurtherContent("default", "The custom status code set in the query string.", "application/json", nameof(ApprovalView)))
            .WithMetadata([.. GateStatuses.Select(status => new ResponseHeader(status, StatusHeader, "The status of the approval: pending, approved, rejected, cancelled, or expired."))])
            .WithResponseHeader("default", "ETag", ResponseHeader.Version)
            .WithQuery("wait", "How long to wait for a decision, in seconds, from 0 to 60. Defaults to 0.")
            .WithQuery("approved", "The status code to return if the request is approved. Defaults to 200.")
            .WithQuery("pending", "The status code to return if the request is pending. Defaults to 404.")
            .WithQuery("rejected", "The status code to return if the request is rejected. Defaults to 403.")
            .WithQuery("cancelled", "The status code to return if the request is cancelled. Defaults to 410.");
    }

    private static async Task<Results<ApprovalAnswer, NoContent, Problem>> Decision(
        DecisionRequest request, DecisionWait waiting, StartCheck check)
    {
        var hasVersion = int.TryParse(request.Context.Request.Headers[KnownVersionHeader], CultureInfo.InvariantCulture, out var known);
        var seen = await waiting.ForAsync(request.Id, request.Context, request.Wait, knownVersion: hasVersion ? known : null);
        if (!seen.IsKnown)
            return Problems.NotFound;
        if (RefusalOf(seen.Decided, check, request.Context) is { } refusal)
            return refusal;
        if (seen.Decided is { } decided)
            return new ApprovalAnswer(decided);
        request.Context.Response.Headers.ETag = EntityTags.Of(seen.Version);
        return TypedResults.NoContent();
    }

    private static async Task<Results<ApprovalAnswer, Problem>> Gate(
        GateRequest request, DecisionWait waiting, IApprovalReader reader, StartCheck check)
    {
        var seen = await waiting.ForAsync(request.Id, request.Context, request.Wait);
        if (seen is { IsPending: true, HasExpired: true })
            return Problems.Unauthenticated;
        // A pending approval is read once more for the body. If it was decided in the meantime, that decision is the answer.
        var approval = seen.IsPending ? await reader.FindAsync(request.Id, request.Context.GetRequiredCaller(), request.Context.RequestAborted) : seen.Decided;
        if (approval is null)
            return Problems.NotFound with { OtherStatus = StatusCodes.Status410Gone };
        if (RefusalOf(approval, check, request.Context) is { } refusal)
            return refusal;
        var status = ApprovalView.StatusOf(approval);
        request.Context.Response.Headers[StatusHeader] = status.ToString().ToLowerInvariant();
        return new ApprovalAnswer(approval, request.CodeOf(status));
    }

    /// <summary>A frozen, expired, revoked or erased approval must open no gate, whatever codes the caller chose.</summary>
    private static Problem? RefusalOf(Approval? approval, StartCheck check, HttpContext context)
    {
        if (approval is not Approval.Decided decided)
            return null;
        var verdict = check.Judge(decided);
        if (verdict is StartVerdict.Wait)
        {
            context.Response.Headers[StatusHeader] = "pending";
            return Problems.Of(verdict.Refusal!, decided);
        }

        if (!verdict.HasLapsed)
            return null;
        // Released clients know only this code here, so the detail says who revoked the approval, even if it was erased too.
        context.Response.Headers[StatusHeader] = "expired";
        var refusal = decided.Revocation is null ? verdict.Refusal! : Refusal.Expired(decided);
        return new Problem(ErrorKind.Expired, refusal.Detail);
    }
}

/// <summary>
/// For workflow engines that read only the status code. By default only an approval gives a success code, so that an engine does not continue without
/// one.
/// </summary>
public sealed record GateRequest
{
    public required HttpContext Context { get; init; }

    public required Guid Id { get; init; }

    public required TimeSpan Wait { get; init; }

    public required int Approved { get; init; }

    public required int Pending { get; init; }

    public required int Rejected { get; init; }

    public required int Cancelled { get; init; }

    public static ValueTask<GateRequest> BindAsync(HttpContext context)
    {
        var id = context.GetRequiredId();
        var query = new QueryReader(context.Request);
        var request = new GateRequest
        {
            Context = context,
            Id = id,
            Wait = DecisionRequest.ReadWait(query),
            Approved = Code("approved", 200),
            Pending = Code("pending", 404),
            Rejected = Code("rejected", 403),
            Cancelled = Code("cancelled", 410),
        };
        query.ThrowIfInvalid();
        return ValueTask.FromResult(request);

        int Code(string status, int absent) => query.Number(status, 200, 599, absent);
    }

    public int CodeOf(ApprovalStatus status) => status switch
    {
        ApprovalStatus.Approved => Approved,
        ApprovalStatus.Rejected => Rejected,
        ApprovalStatus.Cancelled => Cancelled,
        _ => Pending,
    };
}
