using Approvals.Domain.Tests.Silence.Simulation;
using Approvals.Testing;

namespace Approvals.Domain.Tests.Silence;

/// <summary>Runs random histories of requests that approve on timeout. <see cref="SilenceOracle"/> judges every timeout.</summary>
[Trait("Tier", "CI")]
public sealed class SilenceModelTests
{
    [Fact]
    public void A_timeout_approves_only_if_enough_people_could_have_rejected_and_always_if_nothing_was_disturbed()
    {
        var histories = Rounds.Of(1_500);
        List<string> seen = [];
        Rounds.Each(histories, seed => seen.AddRange(new SilentHistory(new Random(seed)).Run()));

        // The oracle proves nothing about situations that the generator does not reach.
        foreach (var situation in SilenceOracle.Situations)
            seen.Count(name => name == situation).ShouldBeGreaterThan(histories / 200, situation);
    }

    /// <summary>In this history, a delegate is silent for one rule in their own right, and could fill another only by delegation.</summary>
    [Fact]
    public void Silence_does_not_share_a_delegated_right() =>
        new SilentHistory(new Random(448796764)).Run().ShouldContain(SilenceOracle.RejectedForShortage);

    /// <summary>In this history, a delegate and an approver pass a stage that shares votes, and the next stage asks anyone.</summary>
    [Fact]
    public void Silence_of_a_delegate_in_a_stage_that_shares_votes_does_not_count_again() =>
        new SilentHistory(new Random(448810440)).Run().ShouldContain(SilenceOracle.RejectedForReuse);
}
