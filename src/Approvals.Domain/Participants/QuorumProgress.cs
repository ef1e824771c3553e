using Approvals.Domain.Policy;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Participants;

/// <summary>How many approvals the open stage has and needs.</summary>
/// <param name="Approved">How many of the required approvals have been given.</param>
/// <param name="Required">The sum of what the rules of the stage require.</param>
/// <param name="WaitingOn">The principals whose votes are missing; empty after the decision.</param>
public sealed record QuorumProgress(int Approved, int Required, IReadOnlyList<Principal> WaitingOn)
{
    /// <summary>True if every rule of the stage is met.</summary>
    public bool IsComplete => Approved == Required;

    /// <summary>True if a vote of any person with the role approver is missing.</summary>
    public bool IsWaitingOnAnyone { get; private init; }

    /// <summary>The progress of the open stage; after the decision, of the stage that was open last.</summary>
    public static QuorumProgress Of(Approval approval)
    {
        var rules = approval.OpenStage.Rules;
        var votes = approval.Votes.Where(vote => vote.Verdict == Verdict.Approve && vote.Stage == approval.Stage).ToList();
        var people = votes.Count == 0 ? [] : RulesOfEach(approval, votes);
        int[] places = [.. rules.Select(rule => rule.Min)];
        var filled = Assignment.Fill(people, places);
        var (approved, required) = (filled.Sum(), places.Sum());
        if (approval is not Approval.Pending || approved == required)
            return new QuorumProgress(approved, required, []);
        // A vote for a filled rule helps too if somebody who counts for that rule can then count for another one.
        var missing = rules.Where((rule, i) => filled[i] < rule.Min || Assignment.Fill([.. people, [i]], places).Sum() > approved).ToList();
        return new QuorumProgress(approved, required, WaitingOnOf(approval, missing)) { IsWaitingOnAnyone = missing.Exists(rule => rule.IsAnyone) };
    }

    private static List<IReadOnlyList<int>> RulesOfEach(Approval approval, List<Vote> votes)
    {
        var matcher = new RuleMatcher(approval.OpenStage.Rules, approval.Joined);
        return [.. votes.Select(vote => matcher.RulesOf(vote.Principals, Eligibility.CountsForOpenRules(approval, vote.By)))];
    }

    private static List<Principal> WaitingOnOf(Approval approval, List<Rule> missing)
    {
        var chain = DelegationChain.Of(approval);
        var voted = approval.VotedNames();
        var named = missing.SelectMany(rule => rule.IsAnyone ? rule.From : rule.From.Concat(approval.Joined)).ToList();
        // The delegate of a group's member has to be named beside the group, because the delegate need not belong to it.
        var delegates = chain.Active.Where(delegation => delegation.Principals.Any(named.Contains)).Select(delegation => chain.HolderOf(delegation.From));
        return [.. named
            .Select(chain.HolderOf)
            .Concat(delegates)
            .Where(principal => !voted.Contains(principal))
            .Where(principal => !approval.Request.KeepsFromDeciding(principal))
            .Distinct()];
    }
}
