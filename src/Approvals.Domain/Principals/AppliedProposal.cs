namespace Approvals.Domain.Principals;

/// <summary>The administration request whose stored call is being sent.</summary>
/// <param name="IsAutomatic">True if the server sends the call. It then never proposes a new change in the proposer's name.</param>
public sealed record AppliedProposal(Guid Id, bool IsAutomatic);
