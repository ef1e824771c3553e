using System.Text.Json;

namespace Approvals.Client.Contracts;

/// <summary>Rejects a request at creation if its context meets a condition.</summary>
/// <param name="When">The condition, in the format of <see cref="CreateApproval.AutoApprove"/>.</param>
/// <param name="Reason">The reason that the requester receives.</param>
public sealed record AutoRejectRule(JsonElement When, string Reason);
