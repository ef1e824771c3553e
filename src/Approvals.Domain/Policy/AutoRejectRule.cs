using Approvals.Domain.Conditions;

namespace Approvals.Domain.Policy;

/// <summary>Rejects a request at creation if its context meets the condition.</summary>
/// <param name="Reason">The reason that the requester receives.</param>
public sealed record AutoRejectRule(Condition When, string Reason);
