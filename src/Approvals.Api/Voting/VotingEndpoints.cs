using Approvals.Api.Commands;
using Approvals.Application.Commands;
using Approvals.Application.Keys;
using Approvals.Application.Reading;
using Approvals.Application.Review;
using Approvals.Application.Silence;
using Approvals.Application.Stranding;
using Approvals.Channels.Formatting;
using Approvals.Domain;
using Approvals.Domain.Preferences;
using Approvals.Domain.Silence;
using Approvals.Facts;
using Approvals.Facts.Offers;
using Approvals.Facts.Summary;
using Approvals.Http.Answers;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Approvals.Api.Voting;

/// <summary>Votes on one approval, or on many with one call.</summary>
internal static class VotingEndpoints
{
    public static void MapVoting(this RouteGroupBuilder approvals)
    {
        approvals.MapPost("/{id}/approve", Approve).WithName("Approve").WithSummary("Votes to approve a request.").ProducesProblem(Refusals)
            .ProducesProblem(ErrorKind.SignInRequired);
        approvals.MapPost("/{id}/reject", Reject).WithName("Reject").WithSummary("Votes to reject a request, or requests changes to it.")
            .ProducesProblem(Refusals).ProducesProblem(ErrorKind.NotFinal);
        approvals.MapDelete("/{id}/vote", Retract).WithName("RetractVote").WithSummary("Retracts your vote while its stage is still open.")
            .ProducesProblem(HttpCommands.Refusals).ProducesProblem(ErrorKind.NotAnApprover, ErrorKind.StageNotOpen, ErrorKind.TooMany);
        approvals.MapGet("/{id}/vote-warning", WarningAsync).WithName("VoteWarning")
            .WithSummary("Returns what you should know before you approve, such as an earlier rejection or a contradicted claim.");
        approvals.MapGet("/{id}/content", ContentAsync).WithName("GetContent")
            .WithSummary("Returns the warnings, values and artifacts of a request as text, with secrets masked.");
        approvals.MapPost("/batch", Batch).WithName("Batch")
            .WithSummary("Votes on up to 100 requests in one call. Each result has its own status code and, if the vote failed, its own error.");
    }

    private static readonly ErrorKind[] Refusals =
    [
        .. HttpCommands.Refusals, ErrorKind.NotAnApprover, ErrorKind.SelfApproval, ErrorKind.AlreadyVoted, ErrorKind.StageNotOpen,
        ErrorKind.CommentRequired, ErrorKind.InvalidInputs, ErrorKind.InputsConflict,
    ];

    private static async Task<Results<JsonAnswer<VoteWarning>, Problem>> WarningAsync(
        ReadRequest request, IApprovalReader reader, [FromServices] StrandedRequests stranded, [FromServices] KeyCreatorNotes notes,
        [FromServices] RequestNoticeReader reading)
    {
        if (await request.FindAsync(reader) is not { } approval)
            return Problems.NotFound;
        var actions = AvailableActions.Of(approval, request.Caller, request.Context.DatabaseClock().Now);
        var warned = await stranded.WithWarningAsync(approval, actions, request.Context.RequestAborted);
        var facts = RequestFacts.Of(approval.Request, request.Context.RequestAborted);
        var note = actions.Approve.IsOpen ? await notes.FindAsync(approval, request.Caller, request.Context.RequestAborted) : null;
        var notices = await reading.ReadAsync(approval, request.Caller, request.Context.RequestAborted);
        var isWarning = notices.ToLookup(notice => notice.IsWarning, notice => notice.Text(at => LocalTime.Text(at, NamedTimeZone.Utc)));
        List<string> routine = [.. isWarning[false].Prepend(note).OfType<string>()];
        var allNotes = routine.Count == 0 ? null : string.Join(' ', routine);
        return JsonAnswer.Of(new VoteWarning(warned.Approve.Warning, facts.Warnings, allNotes, [.. isWarning[true]]));
    }

    private static async Task<Results<JsonAnswer<ContentView>, Problem>> ContentAsync(
        ReadRequest request, IApprovalReader reader, [FromServices] RequestNoticeReader reading, [FromServices] DeadlineForecasts forecasts,
        [FromServices] ShippedChangesReader shipped)
    {
        if (await request.FindAsync(reader) is not { } approval)
            return Problems.NotFound;
        var aborted = request.Context.RequestAborted;
        var notices = await reading.ReadAsync(approval, request.Caller, aborted);
        var content = ContentView.Of(new RequestContent(approval.Request, notices, Markdown.Split, NamedTimeZone.Utc, aborted));
        var atDeadline = SilenceRule.AppliesTo(approval)
            ? new RequestSummary(approval, approval.UpdatedAt).AtDeadline(await forecasts.FindAsync(approval, aborted)).ToString()
            : null;
        var changes = await shipped.ReadAsync(approval, aborted);
        return JsonAnswer.Of(content with { AtDeadline = atDeadline, Changes = changes is null ? null : ChangesView.Of(changes) });
    }

    private static Task<Results<ApprovalAnswer, Problem>> Approve(CommandRequest<ApproveBody> request, HttpCommands commands) =>
        commands.SendAsync(request, request.Body.CommandOf(request.Caller));

    private static Task<Results<ApprovalAnswer, Problem>> Reject(CommandRequest<RejectBody> request, HttpCommands commands) =>
        commands.SendAsync(request, request.Body.CommandOf(request.Caller));

    private static Task<Results<ApprovalAnswer, Problem>> Retract(CommandRequest<RevisionBody> request, HttpCommands commands) =>
        commands.SendAsync(request, new ApprovalCommand.RetractVote(request.Caller));

    private static async Task<JsonAnswer<BatchResults>> Batch(JsonBody<BatchBody> body, ApprovalCommandService approvals, InFlightRequests inFlight)
    {
        using var entered = inFlight.Enter(body.Key, Guid.Empty);
        var votes = await approvals.SendAllAsync(body.Value.VotesOf(body.Caller, body.Key), body.Context.RequestAborted);
        return JsonAnswer.Of(new BatchResults([.. votes.Zip(body.Value.Decisions!, (vote, entry) => ResultOf(vote, entry!.Id!, body.Context))]));
    }

    private static BatchResult ResultOf(BatchedVote vote, string id, HttpContext context)
    {
        var problem = vote.Failure is { } failure ? Problems.Of(failure) : vote.Result!.Refusal is { } refusal ? Problems.Of(refusal, vote.Result.Approval) : null;
        return problem is null
            ? new BatchResult(id, StatusCodes.Status200OK, context.StartCheck().ViewOf(vote.Result!.Approval!), null)
            : new BatchResult(id, problem.Status, null, problem.Document(context));
    }
}
