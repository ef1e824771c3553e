using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Silence;

/// <summary>Fills one set of rules of the open stage with votes and silent approvers. Each person counts once per request.</summary>
internal sealed class SilentQuorum
{
    private readonly Approval approval;
    private readonly Quorum quorum;
    private readonly int enough;
    private readonly HashSet<string> voted;
    private readonly HashSet<string> usedVoters;

    /// <summary>The approving votes, and the silence of unlisted people.</summary>
    private readonly List<IReadOnlyList<int>> given;

    private readonly List<SilentApprover> silent = [];

    private SilentQuorum(Approval approval, IReadOnlyList<Rule> rules, SilentApprovers approvers)
    {
        this.approval = approval;
        enough = SilenceRule.MostApprovals(approval.Request);
        voted = approval.SilentStages is null ? [] : SilentPlaces.KeysOfVoters(approval);
        usedVoters = approval.SilentStages is null ? [] : SilentPlaces.KeysOfUsedVoters(approval);
        var stage = approval.OpenStage;
        var placed = rules.Select(rule => new RuleInStage(rule, stage, approval.Stage)).ToList();
        quorum = new Quorum(placed, approval.Joined, stage.ShareVotes);
        var throughout = new Quorum(placed, approvers.Joined, stage.ShareVotes);
        given = quorum.VotesOf(QuorumProgress.ApproversIn(approval, stage.ShareVotes));
        given.AddRange(throughout.VotesOf(approvers.Unlisted.SelectMany(voter => Enumerable.Repeat(voter, quorum.Places.Sum()))));
        var counts = new int[rules.Count];
        foreach (var (keys, voter) in approvers.Listed().TakeWhile(_ => counts.Min() < enough))
        {
            var fits = throughout.RulesOf(voter);
            if (fits.All(rule => counts[rule] >= enough))
                continue;
            silent.Add(new SilentApprover(keys, throughout.VotesOf([voter])));
            foreach (var rule in fits)
                counts[rule]++;
        }

        Missing = MissingWith(silent);
    }

    /// <summary>How many approvals neither a vote nor silence gives.</summary>
    public int Missing { get; }

    /// <summary>The set of rules that lacks the fewest approvals.</summary>
    public static SilentQuorum NearestOf(Approval approval, SilenceEvidence evidence, FinalPeriod period)
    {
        var approvers = new SilentApprovers(approval, evidence, period);
        return approval.OpenStage.Sets().Select(rules => new SilentQuorum(approval, rules, approvers)).MinBy(set => set.Missing)!;
    }

    /// <summary>The groups of the rules for which another approver would help.</summary>
    public List<Principal> LackingGroups() =>
    [
        .. quorum.Rules.Where((_, rule) => MissingWith([.. silent, new SilentApprover([], [[rule]])]) < Missing)
            .SelectMany(rule => rule.Rule.From)
            .Where(name => name.Kind == PrincipalKind.Group)
            .Distinct(),
    ];

    /// <summary>The places that silence fills in a complete stage, except those with too many people to affect a later stage.</summary>
    public List<SilentPlaces> PlacesTaken()
    {
        // Those who fit the fewest rules are kept, because the most people can replace them.
        var needed = silent.ToList();
        foreach (var approver in silent.OrderByDescending(approver => approver.Rules.Count))
        {
            if (MissingWith(needed.Where(other => !ReferenceEquals(other, approver))) == 0)
                needed.Remove(approver);
        }

        List<SilentPlaces> taken = [];
        var earlier = approval.SilentStages?.Places ?? [];
        foreach (var alike in needed.GroupBy(approver => (string.Join(',', approver.Rules), approver.Weight)))
        {
            var substitutes = silent.Where(other => other.CanReplace(alike.First())).Select(other => other.Keys[0]);
            var places = new SilentPlaces(alike.Count(), [.. substitutes]);
            // In a stage that shares votes, some of these people can already fill earlier places. Only the others take new places.
            var shared = SilentPlaces.Missing([.. earlier, .. taken, places], voted) - SilentPlaces.Missing(earlier, voted);
            if (shared < places.Count && places.People.Count < enough)
                taken.Add(places with { Count = places.Count - shared });
        }

        return taken;
    }

    /// <summary>The places of earlier stages are filled together with the rules, so that a person who fits both fills only one.</summary>
    private int MissingWith(IEnumerable<SilentApprover> approvers)
    {
        var earlier = SilentPlaces.InForce(approval);
        var indexes = SilentPlaces.IndexesIn(earlier, quorum.Places.Count);
        var counted = usedVoters.ToHashSet(StringComparer.Ordinal);
        var votes = given.ToList();
        foreach (var approver in approvers)
        {
            var own = approver.Keys.SelectMany(key => indexes[key]).Distinct().Order().ToList();
            if (own.Count == 0 || !SilentPlaces.CountsOnce(approval, approver.Keys))
            {
                votes.AddRange(approver.Votes);
                continue;
            }

            votes.Add([.. approver.Rules, .. own]);
            counted.UnionWith(approver.Keys);
        }

        votes.AddRange(indexes.Where(person => !counted.Contains(person.Key)).Select(person => person.ToList()));
        List<int> places = [.. quorum.Places, .. earlier.Select(place => place.Count)];
        // An earlier place stays empty if its only people have since voted in a stage that shares votes.
        return places.Sum() - Assignment.Fill(votes, places).Sum() - SilentPlaces.Missing(earlier, usedVoters);
    }

    /// <param name="Votes">The input of <see cref="Assignment.Fill"/> for this person. Only a shared vote has several entries.</param>
    private sealed record SilentApprover(List<string> Keys, List<IReadOnlyList<int>> Votes)
    {
        public List<int> Rules { get; } = [.. Votes.SelectMany(rules => rules).Order()];

        /// <summary>The most places that this person can fill.</summary>
        public int Weight => Votes.Count(rules => rules.Count > 0);

        public bool CanReplace(SilentApprover other) => Weight >= other.Weight && other.Rules.TrueForAll(Rules.Contains);
    }
}
