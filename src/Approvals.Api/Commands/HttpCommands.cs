using Approvals.Api.Creation;
using Approvals.Application.Commands;
using Approvals.Application.Creation;
using Approvals.Application.Gateway;
using Approvals.Domain;
using Approvals.Http.Authentication;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.RateLimiting;
using Approvals.Http.Requests;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Approvals.Api.Commands;

/// <summary>Sends the command of an HTTP request, and answers with the approval or with the problem.</summary>
public sealed class HttpCommands(ApprovalCommandService approvals, CreateApprovalHandler creates, InFlightRequests inFlight)
{
    /// <summary>The errors with which every command on a pending approval may be refused.</summary>
    internal static readonly ErrorKind[] Refusals = [ErrorKind.Forbidden, ErrorKind.AlreadyDecided, ErrorKind.VersionMismatch];

    /// <param name="whenChanged">The status when this command changed the approval.</param>
    /// <param name="whenRepeated">The status when this command changed nothing, for example because it is a repeat.</param>
    public async Task<Results<ApprovalAnswer, Problem>> SendAsync<TBody>(CommandRequest<TBody> request, ApprovalCommand command, int whenChanged = 200, int whenRepeated = 200)
        where TBody : class, ICommandBody
    {
        using var entered = inFlight.Enter(request.Key, request.Id);
        var sent = command with { Key = request.Key, IfMatch = request.IfMatch, Revision = request.Body.Revision };
        return AnswerOf(await approvals.SendAsync(request.Id, sent, request.Context.RequestAborted), whenChanged, whenRepeated);
    }

    public async Task<Results<ApprovalAnswer, Problem>> CreateAsync(CreateRequest request) =>
        AnswerOf(await CreateAsync(request, request.Context.Response.Headers, request.Context.RequestAborted), whenChanged: 201, isCreate: true);

    /// <summary>Asks for a decision, for a caller of the API or of a tool.</summary>
    /// <param name="headers">Those of the answer; null when they have been sent already.</param>
    internal async Task<CommandResult> CreateAsync(CreateRequest request, IHeaderDictionary? headers, CancellationToken cancellationToken)
    {
        var (identity, quota) = (request.Context.GetIdentity(), new CreateQuota());
        var command = new CreateApprovalCommand(request.Context.GetRequiredCaller(), request.Draft)
        {
            Key = request.Key,
            UntilCollected = request.UntilCollected,
            Continues = request.Continues,
            Enclosing = request.Enclosing,
            Quota = quota,
            Agent = identity?.Agent,
            ApiKeyId = identity?.KeyId,
            TraceParent = RequesterTrace.Current,
        };
        try
        {
            return await creates.HandleAsync(command, cancellationToken);
        }
        finally
        {
            // Error responses also report the remaining quota.
            if (headers is not null && quota.Remaining is { } remaining)
                RateLimitPolicy.ForCreates(quota.PerMinute).AddTo(headers, remaining);
        }
    }

    private static Results<ApprovalAnswer, Problem> AnswerOf(CommandResult result, int whenChanged = 200, int whenRepeated = 200, bool isCreate = false) => result.Refusal is { } refusal
        ? isCreate && refusal.Code == RefusalCode.Expired ? new Problem(ErrorKind.ExpiredByKey, refusal.Detail) : Problems.Of(refusal, result.Approval)
        : new ApprovalAnswer(result.Approval!, result.Changed ? whenChanged : whenRepeated) { Location = isCreate ? $"/api/approvals/{result.Approval!.Id}" : null };
}
