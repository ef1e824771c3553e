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
        var people = RulesOfEachApprover(approval);
        int[] places = [.. rules.Select(rule => rule.Min)];
        var filled = Assignment.Fill(people, places);
        var (approved, required) = (filled.Sum(), places.Sum());
        if (approval is not Approval.Pending || approved == required)
            return new QuorumProgress(approved, required, []);
        // A vote for a filled rule helps too if somebody who counts for that rule can then count for another one.
        var missing = new List<Rule>(1);
        for (var i = 0; i < rules.Count; i++)
        {
            if (filled[i] < rules[i].Min || Assignment.Fill([.. people, [i]], places).Sum() > approved)
                missing.Add(rules[i]);
        }

        return new QuorumProgress(approved, required, WaitingOnOf(approval, missing)) { IsWaitingOnAnyone = missing.Exists(rule => rule.IsAnyone) };
    }

    private static List<IReadOnlyList<int>> RulesOfEachApprover(Approval approval)
    {
        var (people, matcher) = (new List<IReadOnlyList<int>>(approval.Votes.Count), (RuleMatcher?)null);
        foreach (var vote in approval.Votes)
        {
            if (vote.Verdict == Verdict.Approve && vote.Stage == approval.Stage)
            {
                matcher ??= new(approval.OpenStage.Rules, approval.JoinedIn(approval.OpenStage));
                people.Add(matcher.RulesOf(vote.Principals, Eligibility.CountsForOpenRules(approval, vote.By)));
            }
        }

        return people;
    }

    private static List<Principal> WaitingOnOf(Approval approval, List<Rule> missing)
    {
        var chain = DelegationChain.Of(approval);
        // Those who have voted, and then also those who are already listed.
        var settled = approval.VotedNames();
        var joined = approval.JoinedIn(approval.OpenStage);
        var named = missing.SelectMany(rule => rule.IsAnyone ? rule.From : rule.From.Concat(joined)).ToList();
        // The delegate of a group's member has to be named beside the group, because the delegate need not belong to it.
        var delegators = chain.Active.Count == 0 ? [] : chain.Active.Where(delegation => delegation.Principals.Any(named.Contains)).Select(delegation => delegation.From);
        var waitingOn = new List<Principal>(named.Count);
        foreach (var principal in named.Concat(delegators))
        {
            if (chain.HolderOf(principal) is var holder && !approval.Request.KeepsFromDeciding(holder) && settled.Add(holder))
                waitingOn.Add(holder);
        }

        return waitingOn;
    }
}
