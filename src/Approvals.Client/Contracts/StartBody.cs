namespace Approvals.Client.Contracts;

/// <param name="Claim">False to leave the approval unused; null for the default, which uses it.</param>
internal sealed record StartBody(bool ReportsResult, bool? Claim = null);
