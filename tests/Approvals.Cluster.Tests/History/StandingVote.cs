namespace Approvals.Cluster.Tests.History;

/// <summary>A vote that is not retracted, with the principals for which its voter may vote.</summary>
internal sealed record StandingVote(string Person, string Verdict, int Stage, IReadOnlyList<string> VotingRights)
{
    /// <summary>The allowance that the vote grants; null if it grants none.</summary>
    public (int Uses, long ForMs)? Grant { get; init; }
}
