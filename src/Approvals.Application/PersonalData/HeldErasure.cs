using Approvals.Domain.Principals;

namespace Approvals.Application.PersonalData;

/// <summary>A person who is erased from a request when its legal hold ends.</summary>
public sealed record HeldErasure(Guid ApprovalId, Principal Person, string Reason);
