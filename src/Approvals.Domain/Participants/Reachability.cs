using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Participants;

/// <summary>
/// Decides whether the named people can still meet the policy. The open stage and the later ones are checked together, because a person votes only
/// once. Rules that name a group or nobody are not counted, because they cannot run out of people.
/// </summary>
public static class Reachability
{
    /// <param name="IsOpen">False for a rule of a later stage.</param>
    private sealed record RuleInStage(Rule Rule, bool IsOpen);

    /// <summary>A person who can still vote, or has approved in the open stage and counts only there.</summary>
    private sealed record Candidate(IReadOnlyList<Principal> Principals, bool HasApproved);

    /// <summary>True if the named people can meet the policy of a new request.</summary>
    public static bool IsReachable(ApprovalRequest request)
    {
        var stageRules = RulesFrom(request, 0);
        var people = stageRules.SelectMany(stageRule => stageRule.Rule.From).Distinct()
            .Where(principal => !request.KeepsFromDeciding(principal))
            .Select(principal => new Candidate([principal], HasApproved: false));
        return Fits(people, stageRules, []);
    }

    /// <summary>True if the named people can still meet the policy, after the votes and delegations so far.</summary>
    public static bool IsReachable(Approval approval)
    {
        var stageRules = RulesFrom(approval.Request, approval.Stage);
        // A group that joined by escalation counts for every rule and cannot run out of people.
        return stageRules.Count == 0
            || approval.Joined.Any(principal => principal.Kind == PrincipalKind.Group)
            || Fits(Candidates(approval, stageRules), stageRules, approval.Joined);
    }

    private static List<RuleInStage> RulesFrom(ApprovalRequest request, int stage) =>
        [.. request.Stages.Skip(stage)
            .SelectMany((next, i) => next.Rules.Where(rule => rule.CanBeExhausted).Select(rule => new RuleInStage(rule, IsOpen: i == 0)))];

    private static bool Fits(IEnumerable<Candidate> people, List<RuleInStage> stageRules, IEnumerable<Principal> joined)
    {
        var places = stageRules.ConvertAll(stageRule => stageRule.Rule.Min);
        var matcher = new RuleMatcher(stageRules.ConvertAll(stageRule => stageRule.Rule), joined);
        var fits = people.Select(person =>
        {
            var rules = matcher.RulesOf(person.Principals);
            return person.HasApproved ? [.. rules.Where(rule => stageRules[rule].IsOpen)] : rules;
        });
        return Assignment.Fill(fits, places).Sum() == places.Sum();
    }

    private static IEnumerable<Candidate> Candidates(Approval approval, List<RuleInStage> stageRules)
    {
        foreach (var vote in approval.Votes.Where(vote => vote.Verdict == Verdict.Approve && vote.Stage == approval.Stage))
            yield return new Candidate(vote.Principals, HasApproved: true);

        var chain = DelegationChain.Of(approval);
        var voted = approval.VotedNames();
        var named = stageRules.SelectMany(stageRule => stageRule.Rule.From).Concat(approval.Joined);
        foreach (var person in named.Concat(chain.Active.Select(delegation => delegation.To)).Distinct())
        {
            if (voted.Contains(person) || chain.HasDelegated(person) || approval.Request.KeepsFromDeciding(person))
                continue;
            yield return new Candidate([person, .. chain.ReceivedBy(person).SelectMany(delegation => delegation.Principals)], HasApproved: false);
        }
    }
}
