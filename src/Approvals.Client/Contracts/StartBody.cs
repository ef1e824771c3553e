namespace Approvals.Client.Contracts;

/// <param name="Claim">Null unless it is false, because a 0.6.0 server refuses the field.</param>
internal sealed record StartBody(bool ReportsResult, bool? Claim = null);
