namespace Approvals.Client.Contracts;

internal sealed record StartBody(bool ReportsResult);
