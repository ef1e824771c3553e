using Approvals.Domain.Principals;

namespace Approvals.Domain.Participants;

/// <summary>The principals as which a caller's vote counts in one approval.</summary>
/// <param name="Own">The named principals that the caller is or belongs to, without duplicates.</param>
/// <param name="Received">The active delegations that lead to the caller.</param>
public sealed record VotingRight(IReadOnlyList<Principal> Own, IReadOnlyList<Delegation> Received)
{
    /// <summary>Counts for nothing.</summary>
    public static VotingRight None { get; } = new([], []);

    /// <summary>The own and the delegated principals.</summary>
    public IReadOnlyList<Principal> Principals { get; } =
        Received.Count == 0 ? Own : [.. Own.Concat(Received.SelectMany(delegation => delegation.Principals)).Distinct()];

    /// <inheritdoc cref="Eligibility.CountsForOpenRules"/>
    public bool CountsForOpenRules { get; private init; } = true;

    /// <summary>The voting right of a caller at this moment.</summary>
    public static VotingRight Of(Approval approval, Caller caller) =>
        new(Eligibility.PrincipalsOf(approval, caller), [.. DelegationChain.Of(approval).ReceivedBy(caller)]) { CountsForOpenRules = Eligibility.CountsForOpenRules(approval, caller) };

    /// <summary>The same right with other delegations.</summary>
    internal VotingRight WithReceived(IReadOnlyList<Delegation> received) => new(Own, received) { CountsForOpenRules = CountsForOpenRules };

    /// <summary>True if the vote counts in a stage.</summary>
    /// <param name="stage">Zero-based index of the stage.</param>
    public bool CountsIn(Approval approval, int stage) => Eligibility.CountsInStage(approval, stage, Principals, CountsForOpenRules);

    /// <summary>True if the vote counts in any stage.</summary>
    public bool CountsAnywhere(Approval approval) => Eligibility.CountsInAnyStage(approval, Principals, CountsForOpenRules);
}
