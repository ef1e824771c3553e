namespace Approvals.Api.Changes;

public sealed record MovedApproval(Guid Id, int Version, IReadOnlyList<string> Types);
