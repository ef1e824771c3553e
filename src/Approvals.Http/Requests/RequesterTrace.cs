using System.Diagnostics;
using Approvals.Domain.Requests;

namespace Approvals.Http.Requests;

/// <summary>Connects the trace that created an approval with the traces that wait for its decision.</summary>
public static class RequesterTrace
{
    /// <summary>The <c>traceparent</c> to keep with a new approval: the one that the requester sent, or that of this request if it is recorded.</summary>
    public static string? Current =>
        Activity.Current is { } current && (current.ParentId ?? (current.Recorded ? current.Id : null)) is { } sent && ActivityContext.TryParse(sent, null, out _) ? sent : null;

    /// <summary>Links the trace of a request that waits for a decision with the trace of the requester.</summary>
    public static void Link(ApprovalRequest request)
    {
        if (Activity.Current is { IsAllDataRequested: true } waiting && ActivityContext.TryParse(request.TraceParent, null, isRemote: true, out var requester))
            waiting.AddLink(new ActivityLink(requester));
    }
}
