using System.Text.Json.Nodes;
using Approvals.Client.Contracts;

namespace Approvals.Agents.Requests;

/// <summary>
/// The server operations that the MCP tools and the hooks need, with the permissions of the connected client. The CLI implements them over HTTP, and
/// the server implements them in process. A refused operation throws <see cref="RefusedException"/>.
/// </summary>
public interface IApprovalApi
{
    /// <param name="body">
    /// The body of <c>POST /api/approvals</c>. It is JSON because idempotency depends on its hash. <see cref="CreateApproval"/> writes defaults for omitted
    /// fields, so a pending request that an earlier version created in process would not match.
    /// </param>
    /// <param name="idempotencyKey">A repeat with the same key and body returns the approval of the first call, until its decision was collected.</param>
    Task<Approval> CreateAsync(JsonObject body, string idempotencyKey, CancellationToken cancellationToken);

    /// <summary>
    /// Takes a decision, so that no other run acts on it too. Returns false when it was taken before, or is not for this caller. When no answer comes, it may
    /// have been taken, and a further call returns false.
    /// </summary>
    Task<bool> CollectAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>Reads the current approval from the server. Its <see cref="Approval.EffectiveStatus"/> is set.</summary>
    Task<Approval> GetAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>Returns the approval as soon as it is decided, and as it is when the time is over or the service has to end the wait.</summary>
    Task<Approval> WaitAsync(Guid id, TimeSpan limit, CancellationToken cancellationToken);

    Task<Approval> CancelAsync(Guid id, string? reason, CancellationToken cancellationToken);

    /// <summary>The page on which people decide about this approval.</summary>
    string PageOf(Guid id);
}
