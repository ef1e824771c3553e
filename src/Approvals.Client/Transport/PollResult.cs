using Approvals.Client.Contracts;

namespace Approvals.Client.Transport;

/// <param name="Approval">Null if the response has no body, because the request is still pending.</param>
/// <param name="PendingVersion">The version of the pending request, if the response names it.</param>
internal readonly record struct PollResult(Approval? Approval, int? PendingVersion);
