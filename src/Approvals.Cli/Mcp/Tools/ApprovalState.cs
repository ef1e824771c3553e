using System.ComponentModel;
using System.Text.Json;

namespace Approvals.Cli.Mcp.Tools;

/// <summary>What every tool returns: the part of an approval that an agent needs. The descriptions are part of the output schema.</summary>
internal sealed record ApprovalState
{
    [Description("The request ID. Pass it to the other tools.")]
    public required Guid Id { get; init; }

    [Description("pending, approved, rejected or cancelled.")]
    public required string Status { get; init; }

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

    /// <summary>Reads an approval in the form of the HTTP API.</summary>
    /// <param name="call">The call that the agent is about to make; null when it named none.</param>
    /// <param name="now">By the clock of this machine.</param>
    /// <exception cref="RefusedException">The call is not the one in the approval.</exception>
    /// <remarks>An approval counts once, so who shows this state has to collect the decision.</remarks>
    public static ApprovalState Of(JsonElement approval, ToolCall? call, string url, DateTimeOffset now)
    {
        var state = approval.Deserialize<ApprovalState>(ToolJson.ReadOptions)!;
        if (call is not null && !call.IsFrozenIn(approval))
            throw new RefusedException("tool-call-changed", $"This tool call does not match the call in request {state.Id}. Do not make it. Make exactly the call you submitted, or call request_approval for the new call.");
        var isUnchecked = call is null && ToolCall.IsPartOf(approval);
        var hasExpired = state.ValidUntil <= now;
        return state with
        {
            Url = url,
            MayProceed = state.Status == "approved" && !isUnchecked && !hasExpired,
            Next = state.Status switch
            {
                "pending" => "Still pending: call wait_for_approval with this id until the status is no longer pending. Do not proceed yet.",
                "approved" when hasExpired => "Approved, but the approval has expired: call request_approval again.",
                "approved" when isUnchecked => "Approved for one exact tool call: pass that call as toolCall to get_approval before you make it.",
                "approved" => "Approved: perform exactly the approved action, once.",
                "cancelled" when state.Decision?.SupersededBy is { } newer => $"Superseded by the newer request {newer}: do not proceed.",
                "cancelled" => "Cancelled: do not proceed.",
                _ when state.Decision?.ByPeople == true => "Rejected by a person: do not proceed. Follow the feedback in the reason and comments, and tell the user.",
                _ => "Rejected automatically, not by a person: do not proceed, and tell the user the cause.",
            },
        };
    }
}

internal sealed record ApprovalProgress(int Approved, int Required, [property: Description("The approvers who have not voted yet.")] IReadOnlyList<string> WaitingOn);

internal sealed record ApprovalDecision
{
    public required string Outcome { get; init; }

    [Description("votes, timeout, auto, allowance (pre-approved with an earlier, similar request), cancel, superseded (by a newer request), override or unreachable.")]
    public required string Cause { get; init; }

    public IReadOnlyList<string> By { get; init; } = [];

    [Description("True if a person decided, in which case the reason and comments are feedback for you. False if the decision was automatic, such as a timeout.")]
    public bool ByPeople => By.Any(name => name.StartsWith("user:", StringComparison.Ordinal));

    public string? Reason { get; init; }

    [Description("The input values that the approver provided.")]
    public IReadOnlyDictionary<string, JsonElement>? Inputs { get; init; }

    public required DateTimeOffset At { get; init; }

    [Description("The newer request that replaced this one.")]
    public Guid? SupersededBy { get; init; }
}

internal sealed record ApprovalVote
{
    public required string By { get; init; }

    [Description("approve or reject.")]
    public required string Verdict { get; init; }

    public string? Reason { get; init; }

    public string? Comment { get; init; }
}
