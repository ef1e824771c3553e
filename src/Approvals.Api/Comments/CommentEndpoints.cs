using Approvals.Api.Commands;
using Approvals.Domain;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Api.Comments;

internal static class CommentEndpoints
{
    public static void MapComments(this RouteGroupBuilder approvals) =>
        approvals.MapPost("/{id}/comments", Comment).WithName("Comment")
            .WithSummary("Adds a comment to an approval, before or after the decision. An approval can have up to 200 comments.")
            .Produces<ApprovalView>(201).ProducesProblem(HttpCommands.Refusals).ProducesProblem(ErrorKind.TooMany);

    private static Task<Results<ApprovalAnswer, Problem>> Comment(CommandRequest<CommentBody> request, HttpCommands commands) =>
        commands.SendAsync(request, request.Body.CommandOf(request.Caller), whenChanged: 201);
}
