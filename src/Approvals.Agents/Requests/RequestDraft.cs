using System.Text.Json.Nodes;

namespace Approvals.Agents.Requests;

/// <summary>A request to create, or to find by its idempotency key.</summary>
/// <param name="Body">See <see cref="IApprovalApi.CreateAsync"/>.</param>
/// <param name="ContextHash">If set, an existing request with this key and context hash is used even if its title or description differs.</param>
public sealed record RequestDraft(JsonObject Body, string IdempotencyKey, string? ContextHash = null);
