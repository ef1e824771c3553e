using System.Text.Json.Nodes;
using Approvals.Client;
using Approvals.Client.Contracts;

namespace Approvals.Agents.Requests;

/// <summary>
/// The server operations that the MCP tools and the hooks need, with the permissions of the connected client. The CLI implements them over HTTP, and
/// the server implements them in process. A refused operation throws <see cref="ApprovalsException"/>.
/// </summary>
public interface IApprovalApi
{
    /// <param name="body">
    /// The body of <c>POST /api/approvals</c>. It is JSON because idempotency depends on its hash. <see cref="CreateApproval"/> writes defaults for omitted
    /// fields, so a pending request that an earlier version created in process would not match.
    /// </param>
    /// <param name="idempotencyKey">A repeat with the same key and body returns the approval of the first call, until its decision was collected.</param>
    Task<Approval> CreateAsync(JsonObject body, string idempotencyKey, CancellationToken cancellationToken);

    /// <summary>Starts the approved action without waiting. It returns only if the action may start now.</summary>
    /// <param name="runKey">Identifies the run. After a lost response, only a call with the same key can succeed.</param>
    Task<Approval> StartAsync(Guid id, string runKey, CancellationToken cancellationToken);

    /// <summary>
    /// Takes a decision on which nothing acts, so that its key asks again. It also succeeds if the decision was taken before, or belongs
    /// to another requester.
    /// </summary>
    Task CollectAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>Reads the current approval from the server. Its <see cref="Approval.EffectiveStatus"/> is set.</summary>
    Task<Approval> GetAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>Returns the approval as soon as it is decided, and as it is when the time is over or the service has to end the wait.</summary>
    Task<Approval> WaitAsync(Guid id, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>Like <see cref="WaitAsync"/>, but also returns as soon as someone other than the requester adds a comment.</summary>
    Task<Approval> WaitForCommentAsync(Approval pending, TimeSpan limit, CancellationToken cancellationToken);

    Task<Approval> CancelAsync(Guid id, string? reason, CancellationToken cancellationToken);

    /// <summary>Cancels a request because the program that waits for it gives up.</summary>
    Task<Approval> WithdrawAsync(Guid id, string reason, CancellationToken cancellationToken);

    /// <summary>The page on which people decide about this approval.</summary>
    string PageOf(Guid id);
}
