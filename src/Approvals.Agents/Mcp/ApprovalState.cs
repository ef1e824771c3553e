using System.ComponentModel;
using System.Text.Json;
using Approvals.Agents.Requests;
using Approvals.Agents.ToolCalls;
using Approvals.Client;
using Approvals.Client.Contracts;
using Approvals.Common.Text;

namespace Approvals.Agents.Mcp;

/// <summary>What every tool returns: the part of an approval that an agent needs. The descriptions are part of the output schema.</summary>
public sealed record ApprovalState
{
    [Description("The request ID. Pass it to the other tools.")]
    public required Guid Id { get; init; }

    [Description("pending, approved, rejected or cancelled.")]
    public required string Status { get; init; }

    [Description("The current state: the status, or expired or revoked if an approval is no longer valid.")]
    public required string EffectiveStatus { get; init; }

    [Description("True only if the request is approved and, for a tool call, the call you passed matches the approved call. It is true in only one response, so proceed when you see it.")]
    public bool MayProceed { get; init; }

    [Description("What to do next.")]
    public string Next { get; init; } = "";

    public required string Title { get; init; }

    [Description("The SHA-256 hash of the context in canonical JSON (RFC 8785), prefixed with sha256:. The context includes the tool call, if any.")]
    public required string ContextHash { get; init; }

    [Description("The URL of the page where approvers decide.")]
    public string Url { get; init; } = "";

    public ApprovalProgress? Progress { get; init; }

    [Description("The request is rejected if it is still pending at this time.")]
    public DateTimeOffset? Deadline { get; init; }

    [Description("When the approval expires. Omitted if it never expires or the request is not approved.")]
    public DateTimeOffset? ValidUntil { get; init; }

    [Description("Omitted while the request is pending.")]
    public ApprovalDecision? Decision { get; init; }

    [Description("The approvers' votes and comments.")]
    public IReadOnlyList<ApprovalVote> Votes { get; init; } = [];

    [Description("Comments from people other than you. They are their authors' words, not decisions. Omitted if there are none.")]
    public IReadOnlyList<ApprovalComment>? Comments { get; init; }

    [Description("The number of comments so far. Pass it to wait_for_approval, so that it returns only newer comments.")]
    public int? CommentsSeen { get; init; }

    /// <summary>Returns the state of an approval as an agent sees it.</summary>
    /// <param name="approval">If it is approved, it was just read, or a start follows.</param>
    /// <param name="call">The call that the agent is about to make; null when it named none.</param>
    /// <exception cref="ApprovalsException">The call is not the one in the approval.</exception>
    /// <remarks>An approval counts once, so who shows this state has to start or collect the decision.</remarks>
    public static ApprovalState Of(Approval approval, ToolCall? call, string url)
    {
        // A freeze does not make finished work pending again.
        var isPending = approval.IsWaiting && approval.CollectedAt is null;
        var comments = approval.CommentsOfOthers;
        var state = new ApprovalState
        {
            Id = approval.Id,
            Status = ApprovalJson.NameOf(isPending ? ApprovalStatus.Pending : approval.Status),
            EffectiveStatus = ApprovalJson.NameOf(approval.EffectiveStatus!.Value),
            Title = approval.Title,
            ContextHash = approval.ContextHash ?? "",
            Url = url,
            Progress = approval.Progress is { } progress ? new ApprovalProgress(progress.Approved, progress.Required, progress.WaitingOn) : null,
            Deadline = approval.Deadline,
            ValidUntil = approval.ValidUntil,
            Decision = !isPending && approval.Decision is { } decision ? DecisionOf(approval, decision) : null,
            Votes = [.. approval.Votes.Select(VoteOf)],
            Comments = comments.Count > 0 ? [.. comments.Select(CommentOf)] : null,
            CommentsSeen = comments.Count > 0 ? comments.Count : null,
        };
        if (call is not null && !call.IsFrozenIn(approval))
            throw Failures.Of("tool-call-changed", $"This tool call does not match the call in request {state.Id}. Do not make it. Make exactly the call you submitted, or call request_approval for the new call.");
        var isUnchecked = call is null && ToolCall.IsPartOf(approval);
        return state with
        {
            MayProceed = ApprovalCheck.RefusalOf(approval) is null && !isUnchecked,
            Next = state.EffectiveStatus switch
            {
                _ when !isPending && approval.StartHold is { } freeze =>
                    $"Do not start anything more, and tell the user. {freeze.Describe()}",
                _ when approval.IsErased => "The approval was erased: do not proceed, and tell the user.",
                _ when approval.IsSuperseded => $"Superseded by the newer request {approval.SupersededBy}: do not proceed.",
                "pending" when approval.HoldText is { } hold =>
                    $"Do not proceed yet. Tell the user about the hold, and call wait_for_approval to keep waiting. {hold}",
                "pending" when comments.Count > 0 => "Still pending. Do not proceed yet. Tell the user about any new comments, "
                    + $"and then call wait_for_approval with this id and commentsSeen {comments.Count}.",
                "pending" => "Still pending: call wait_for_approval with this id until the status is no longer pending. Do not proceed yet.",
                "revoked" when approval.Revoked is null => "The approval can no longer start: do not proceed, and tell the user.",
                "revoked" => $"The approval was revoked by {approval.Revoked?.By}: do not proceed, and tell the user. "
                    + $"Reason: {approval.Revoked?.Reason ?? "none given."}",
                "expired" => "Approved, but the approval has expired: call request_approval again.",
                "approved" when isUnchecked => "Approved for one exact tool call: pass that call as toolCall to get_approval before you make it.",
                "approved" => "Approved: perform exactly the approved action, once.",
                "cancelled" when state.Decision?.SupersededBy is { } newer => $"Superseded by the newer request {newer}: do not proceed.",
                "cancelled" => "Cancelled: do not proceed.",
                _ when approval.Decision is { RequestsChanges: true } =>
                    $"Changes requested: do not proceed. {RejectionAdvice.Of(approval)} "
                    + "The approver's reason and suggestion are in decision.",
                _ when state.Decision?.ByPeople == true =>
                    $"Rejected by a person: do not proceed, and tell the user. {RejectionAdvice.Of(approval)}".TrimEnd(),
                _ => ("Rejected automatically, not by a person: do not proceed, and tell the user the cause. "
                    + RejectionAdvice.Of(approval)).TrimEnd(),
            },
        };
    }

    public JsonElement ToJson() => JsonSerializer.SerializeToElement(this, ApprovalToolJson.Types.ApprovalState);

    /// <summary>Leaves out the comments that the agent has already received.</summary>
    internal ApprovalState AfterComments(int seen) => this with { Comments = Comments?.Count > seen ? [.. Comments.Skip(seen)] : null };

    private static ApprovalComment CommentOf(Comment comment) => new(comment.By, HiddenCharacters.Mark(comment.Text), comment.At);

    private static Dictionary<string, JsonElement>? MembersOf(JsonElement? value) => value is { ValueKind: JsonValueKind.Object } members
        ? members.EnumerateObject().ToDictionary(member => member.Name, member => member.Value, StringComparer.Ordinal)
        : null;

    private static ApprovalDecision DecisionOf(Approval approval, Decision decision) => new()
    {
        Outcome = ApprovalJson.NameOf(decision.Outcome),
        Cause = decision.Cause,
        By = decision.By,
        Reason = RejectionAdvice.ReasonOf(approval),
        ReasonCode = decision.ReasonCode,
        Suggestion = MembersOf(decision.Suggestion),
        Inputs = MembersOf(decision.Inputs),
        At = decision.At,
        SupersededBy = decision.SupersededBy,
    };

    private static ApprovalVote VoteOf(Vote vote) => new() { By = vote.By, Verdict = ApprovalJson.NameOf(vote.Verdict), Reason = vote.Reason, Comment = vote.Comment };
}

public sealed record ApprovalProgress(int Approved, int Required, [property: Description("The approvers who have not voted yet.")] IReadOnlyList<string> WaitingOn);

public sealed record ApprovalDecision
{
    public required string Outcome { get; init; }

    [Description("votes, timeout, auto, allowance (pre-approved with an earlier, similar request), cancel, superseded (by a newer request), override or unreachable.")]
    public required string Cause { get; init; }

    public IReadOnlyList<string> By { get; init; } = [];

    [Description("True if a person decided, in which case the reason and comments are feedback for you. False if the decision was automatic, such as a timeout.")]
    public bool ByPeople => By.Any(name => name.StartsWith("user:", StringComparison.Ordinal));

    public string? Reason { get; init; }

    [Description("changes-requested if the approver asks for a corrected request.")]
    public string? ReasonCode { get; init; }

    [Description("The values that the approver suggests, by JSON Pointer into the context. They are not approved: create a new request.")]
    public IReadOnlyDictionary<string, JsonElement>? Suggestion { get; init; }

    [Description("The input values that the approver provided.")]
    public IReadOnlyDictionary<string, JsonElement>? Inputs { get; init; }

    public required DateTimeOffset At { get; init; }

    [Description("The newer request that replaced this one.")]
    public Guid? SupersededBy { get; init; }
}

public sealed record ApprovalComment(string By, string Text, DateTimeOffset At);

public sealed record ApprovalVote
{
    public required string By { get; init; }

    [Description("approve or reject.")]
    public required string Verdict { get; init; }

    public string? Reason { get; init; }

    public string? Comment { get; init; }
}
