using Approvals.Domain.Principals;

namespace Approvals.Domain.Requests;

/// <summary>The allowance that covers a request, of which one use was counted for it.</summary>
/// <param name="Approval">The approval that granted it.</param>
/// <param name="By">Who granted it.</param>
public sealed record AllowanceReference(Guid Approval, IReadOnlyList<Principal> By);
