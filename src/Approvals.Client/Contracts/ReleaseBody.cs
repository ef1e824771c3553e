namespace Approvals.Client.Contracts;

internal sealed record ReleaseBody(Guid Running, string Reason);
