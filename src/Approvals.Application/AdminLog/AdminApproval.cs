namespace Approvals.Application.AdminLog;

/// <summary>An approved administration request.</summary>
/// <param name="Digest">The <see cref="AdminChange.DigestOf"/> of the changes that the approvers saw.</param>
public sealed record AdminApproval(Guid Id, string Digest);
