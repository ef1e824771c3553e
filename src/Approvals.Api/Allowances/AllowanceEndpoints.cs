using Approvals.Api.Commands;
using Approvals.Application.Allowances;
using Approvals.Application.Changes;
using Approvals.Domain;
using Approvals.Http.Answers;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Api.Allowances;

/// <summary>Shows what people allow for later requests when they approve one, and takes it back.</summary>
internal static class AllowanceEndpoints
{
    public static IServiceCollection AddAllowances(this IServiceCollection services) =>
        services.AddSingleton<AllowanceService>().AddSingleton<WaitingRequestApprover>().AddSingleton<IReconciler, AllowanceReconciler>();

    public static void MapAllowances(this RouteGroupBuilder api)
    {
        api.MapGet("/allowances", List).WithName("Allowances").WithSummary("Lists the active allowances that you granted or that cover your requests.");
        api.MapDelete("/approvals/{id}/allowance", End).WithName("EndAllowance")
            .WithSummary("Revokes the allowance granted with an approval. Available to the approvers who granted it, the requester, and operators.")
            .ProducesProblem(ErrorKind.Forbidden, ErrorKind.NotDecided, ErrorKind.VersionMismatch);
    }

    private static async Task<JsonAnswer<AllowanceList>> List(HttpContext context, AllowanceService allowances) =>
        JsonAnswer.Of(new AllowanceList([.. (await allowances.InForceAsync(context.GetRequiredCaller(), context.RequestAborted)).Select(AllowanceItem.Of)]));

    private static Task<Results<ApprovalAnswer, Problem>> End(CommandRequest<RevisionBody> request, HttpCommands commands) =>
        commands.SendAsync(request, new ApprovalCommand.EndAllowance(request.Caller));
}
