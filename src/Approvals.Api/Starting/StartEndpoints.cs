using Approvals.Api.Commands;
using Approvals.Api.Decisions;
using Approvals.Application.Starting;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Api.Starting;

/// <summary>Endpoints with which the requester uses an approval.</summary>
internal static class StartEndpoints
{
    public static void MapStarts(this RouteGroupBuilder approvals)
    {
        approvals.MapPost("/{id}/start", Start).WithName("Start")
            .WithSummary("Waits for approval and records the start of the action. Succeeds only if the action may start now.")
            .WithDescription(
                "Call this immediately before the action, and act only on 200. Only one run can start an approval. "
                + "After 408, 429, 5xx or no response, repeat the call with the same `Idempotency-Key`. After any other status, stop.")
            .WithQuery("wait", "How long to wait, in seconds, from 0 to 60. Defaults to 0.")
            .WithResponseHeader("200", DecisionEndpoints.StatusHeader, "The value is approved.")
            .WithResponseHeader("408", "Retry-After", "In seconds.")
            .ProducesProblem(ErrorKind.Forbidden, ErrorKind.StartAwaitsDecision, ErrorKind.StartAwaitsLift, ErrorKind.StartAwaitsRun)
            .ProducesProblem(ErrorKind.NotApproved, ErrorKind.AlreadyCollected, ErrorKind.Superseded, ErrorKind.TooMany)
            .ProducesProblem(ErrorKind.Expired, ErrorKind.StartRevoked, ErrorKind.Erased);
        approvals.MapPost("/{id}/collect", Collect).WithName("Collect")
            .WithSummary("Collects any decision, including a rejection, for a single run of the requester. To guard an action, use start.")
            .ProducesProblem(ErrorKind.Forbidden, ErrorKind.NotDecided, ErrorKind.AlreadyCollected, ErrorKind.Frozen)
            .ProducesProblem(ErrorKind.Superseded, ErrorKind.Expired, ErrorKind.Erased);
        approvals.MapPost("/{id}/release", Release).WithName("ReleaseRun")
            .WithSummary("Frees a concurrency group from a run that has died without a result.")
            .WithDescription("The ID in the path is that of the dead run's own request, or of an approval that waits for the run.")
            .ProducesProblem(ErrorKind.Forbidden, ErrorKind.VersionMismatch, ErrorKind.NotDecided, ErrorKind.NotApproved)
            .ProducesProblem(ErrorKind.Superseded, ErrorKind.Expired, ErrorKind.Erased);
    }

    private static Task<Results<ApprovalAnswer, Problem>> Release(CommandRequest<ReleaseBody> request, HttpCommands commands) =>
        commands.SendAsync(request, request.Body.CommandOf(request.Caller));

    private static async Task<Results<ApprovalAnswer, Problem>> Start(StartRequest request, StartWait waiting)
    {
        var result = await waiting.StartAsync(request);
        if (result.Refusal is { } refusal)
            return Problems.OfStart(refusal, result.Approval);
        request.Context.Response.Headers[DecisionEndpoints.StatusHeader] = "approved";
        return new ApprovalAnswer(result.Approval!);
    }

    private static async Task<Results<ApprovalAnswer, Problem>> Collect(ChangeRequest request, ActionStarter starter)
    {
        var result = await starter.CollectAsync(request.Id, StartRequest.CommandOf(request.Context), request.Context.RequestAborted);
        return result.Refusal is { } refusal ? Problems.Of(refusal, result.Approval) : new ApprovalAnswer(result.Approval!);
    }
}
