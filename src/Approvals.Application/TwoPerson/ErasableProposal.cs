namespace Approvals.Application.TwoPerson;

/// <summary>An administration request that the server must erase, because it quotes data that was or was to be erased.</summary>
/// <param name="IsErasure">True if it proposes an erasure.</param>
/// <param name="IsTargetErased">True if it is about another request, and that request has been erased.</param>
public sealed record ErasableProposal(Guid Id, bool IsErasure, bool IsTargetErased);
