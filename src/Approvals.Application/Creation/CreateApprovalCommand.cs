using Approvals.Application.Keys;
using Approvals.Domain;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Application.Creation;

/// <summary>The input of <see cref="CreateApprovalHandler"/>.</summary>
/// <param name="Draft">The request as the caller sent it, before validation.</param>
public sealed record CreateApprovalCommand(Caller Caller, CreateApprovalRequest Draft)
{
    /// <summary>The caller's idempotency key. A retry with this key finds its approval even if the current policies would refuse the request.</summary>
    public IdempotencyKey? Key { get; init; }

    /// <summary>If true, <see cref="Key"/> is required, and it creates a new approval after the previous decision is collected.</summary>
    public bool UntilCollected { get; init; }

    /// <summary>The latest request of a run that asks again; null for a new run.</summary>
    public Guid? Continues { get; init; }

    /// <summary>The requests under which the caller itself runs.</summary>
    public IReadOnlyList<Guid> Enclosing { get; init; } = [];

    /// <summary>
    /// An alternative to <see cref="Key"/>: a pure function that computes the key from the policy version that admits the request. A refused request has no
    /// such key, so it never finds an earlier approval. Concurrent requests with the same key share one approval.
    /// </summary>
    public Func<PolicyReference?, IdempotencyKey>? KeyForPolicy { get; init; }

    /// <summary>Receives the result of the per-minute limit; null if that limit does not apply to the request.</summary>
    public CreateQuota? Quota { get; init; }

    /// <summary>The profile of the caller's API key; null if the caller is not an agent.</summary>
    public AgentProfile? Agent { get; init; }

    /// <summary>The id of the caller's API key; null if the credential is not a key in the database.</summary>
    public Guid? ApiKeyId { get; init; }

    /// <inheritdoc cref="ApprovalRequest.TraceParent"/>
    public string? TraceParent { get; init; }
}
