using Approvals.Api.Commands;
using Approvals.Domain;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Api.Delegations;

internal static class DelegationEndpoints
{
    public static void MapDelegation(this RouteGroupBuilder approvals)
    {
        approvals.MapPost("/{id}/delegate", Delegate).WithName("Delegate").WithSummary("Delegates your vote to another user.")
            .ProducesProblem(HttpCommands.Refusals)
            .ProducesProblem(ErrorKind.SignInRequired)
            .ProducesProblem(ErrorKind.NotAnApprover, ErrorKind.SelfApproval, ErrorKind.AlreadyVoted, ErrorKind.DelegationRefused, ErrorKind.TooMany);
        approvals.MapDelete("/{id}/delegate", Revoke).WithName("RevokeDelegation").WithSummary("Revokes the delegation of your vote.")
            .ProducesProblem(HttpCommands.Refusals).ProducesProblem(ErrorKind.AlreadyVoted);
        approvals.MapPost("/{id}/replace", Replace).WithName("Replace")
            .WithSummary("Replaces an approver with another user. Available to operators, and to the requester if the approver has left and no named policy applies.")
            .ProducesProblem(HttpCommands.Refusals).ProducesProblem(ErrorKind.PolicyViolation, ErrorKind.AlreadyVoted, ErrorKind.DelegationRefused, ErrorKind.TooMany)
            .ProducesProblem(ErrorKind.ApprovalRequired);
    }

    private static Task<Results<ApprovalAnswer, Problem>> Delegate(CommandRequest<DelegateBody> request, HttpCommands commands) =>
        commands.SendAsync(request, request.Body.CommandOf(request.Caller));

    private static Task<Results<ApprovalAnswer, Problem>> Replace(CommandRequest<ReplaceBody> request, HttpCommands commands) =>
        commands.SendAsync(request, request.Body.CommandOf(request.Caller));

    private static Task<Results<ApprovalAnswer, Problem>> Revoke(CommandRequest<RevisionBody> request, HttpCommands commands) =>
        commands.SendAsync(request, new ApprovalCommand.RevokeDelegation(request.Caller));
}
