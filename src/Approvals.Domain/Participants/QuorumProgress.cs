using Approvals.Domain.Policy;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Participants;

/// <summary>How many approvals the open stage has and needs. With alternatives, the numbers are those of the nearest set.</summary>
/// <param name="Approved">How many of the required approvals have been given.</param>
/// <param name="Required">The sum of what the rules of the stage require.</param>
/// <param name="WaitingOn">The principals whose votes are missing; empty if the request is ready or decided.</param>
public sealed record QuorumProgress(int Approved, int Required, IReadOnlyList<Principal> WaitingOn)
{
    /// <summary>True if the stage is complete.</summary>
    public bool IsComplete => Approved == Required;

    /// <summary>True if a vote of any person with the role approver is missing.</summary>
    public bool IsWaitingOnAnyone { get; private init; }

    /// <summary>For each set of a pending stage with alternatives or shared votes, the rules that are not met; otherwise null.</summary>
    public IReadOnlyList<IReadOnlyList<MissingVotes>>? Needs { get; private init; }

    /// <summary>The progress of the open stage; after the decision, of the stage that was open last.</summary>
    public static QuorumProgress Of(Approval approval)
    {
        var stage = approval.OpenStage;
        var sets = stage.Sets().Select(rules => new SetProgress(approval, stage, rules)).ToList();
        var nearest = sets.Count == 1 ? sets[0] : sets.MinBy(set => (set.Required - set.Approved, -set.Approved))!;
        if (approval is not Approval.Pending { Ready: null } || nearest.IsMet)
            return new QuorumProgress(nearest.Approved, nearest.Required, []);

        if (sets.Count > 1 && sets.FindAll(set => Reachability.CanMeetAlone(approval, set.Rules)) is { Count: > 0 } possible)
        {
            sets = possible;
            nearest = sets.MinBy(set => (set.Required - set.Approved, -set.Approved))!;
        }

        var missing = sets.Count == 1 ? sets[0].HelpfulRules() : [.. sets.SelectMany(set => set.HelpfulRules())];
        return new QuorumProgress(nearest.Approved, nearest.Required, WaitingOnOf(approval, missing))
        {
            IsWaitingOnAnyone = missing.Exists(rule => rule.IsAnyone),
            Needs = stage is { AnyOf: null, ShareVotes: false } ? null : sets.ConvertAll(set => set.Needs(approval)),
        };
    }

    /// <summary>The same as <see cref="IsComplete"/>, without the cost of finding out whose votes are missing.</summary>
    public static bool IsStageComplete(Approval approval)
    {
        var stage = approval.OpenStage;
        return stage.Sets().Any(rules => new SetProgress(approval, stage, rules).IsMet);
    }

    /// <summary>The progress of a decided request with every required approval counted as given.</summary>
    internal static QuorumProgress AsComplete(Approval approval)
    {
        var stage = approval.OpenStage;
        var required = stage.AnyOf is null ? stage.Rules.Sum(rule => rule.Min) : Of(approval).Required;
        return new QuorumProgress(required, required, []);
    }

    /// <summary>Those who have approved in the open stage, and optionally in the earlier ones.</summary>
    internal static IEnumerable<Voter> ApproversIn(Approval approval, bool withEarlier) => approval.Votes
        .Where(vote => vote.Verdict == Verdict.Approve && (vote.Stage == approval.Stage || (withEarlier && vote.Stage < approval.Stage)))
        .Select(vote => VoterOf(approval, vote));

    private static Voter VoterOf(Approval approval, Vote vote)
    {
        var voter = new Voter(vote.Principals, vote.Stage, Eligibility.CountsForOpenRules(approval, vote.By));
        if (vote.Delegators.Count == 0)
            return voter;
        return (voter with { Own = vote.OwnPrincipalsIn(approval) }).AfterApproving(approval, vote.Stage);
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

    /// <summary>The assignment of the approving votes to one set of rules.</summary>
    private sealed class SetProgress
    {
        private readonly Quorum quorum;
        private readonly List<IReadOnlyList<int>> votes;
        private readonly int[] filled;

        public SetProgress(Approval approval, Stage stage, IReadOnlyList<Rule> rules)
        {
            Rules = rules;
            var placed = new List<RuleInStage>(rules.Count);
            for (var i = 0; i < rules.Count; i++)
                placed.Add(new RuleInStage(rules[i], stage, approval.Stage));
            quorum = new Quorum(placed, approval.Joined, stage.ShareVotes);
            votes = approval.Votes.Count == 0 ? [] : quorum.VotesOf(ApproversIn(approval, stage.ShareVotes));
            filled = Assignment.Fill(votes, quorum.Places);
            (Approved, Required) = (filled.Sum(), quorum.Places.Sum());
        }

        public IReadOnlyList<Rule> Rules { get; }

        public int Approved { get; }

        public int Required { get; }

        public bool IsMet => Approved == Required;

        /// <summary>A vote for a filled rule helps too, if someone who counts for that rule can then count for another one.</summary>
        public List<Rule> HelpfulRules()
        {
            var canMove = !quorum.SharesVotes || votes.Exists(rules => rules.Count > 1);
            var helpful = new List<Rule>(1);
            for (var i = 0; i < Rules.Count; i++)
            {
                if (filled[i] < Rules[i].Min || (canMove && quorum.Missing([.. votes, [i]]) < Required - Approved))
                    helpful.Add(Rules[i]);
            }

            return helpful;
        }

        public List<MissingVotes> Needs(Approval approval) =>
        [
            .. Rules.Zip(filled).Where(rule => rule.Second < rule.First.Min).Select(rule =>
                new MissingVotes(WaitingOnOf(approval, [rule.First]), rule.Second, rule.First.Min - rule.Second)),
        ];
    }
}
