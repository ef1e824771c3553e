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
    /// <summary>Later than every name change, so that a trial uses everyone's current names.</summary>
    internal static readonly DateTimeOffset TrialTime = new(9000, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>True if the named people can meet the policy of a new request.</summary>
    public static bool IsReachable(ApprovalRequest request)
    {
        var search = new QuorumSearch([], CanBeExhausted, quorum => quorum.Missing(quorum.VotesOf(VotersIn(quorum))));
        return search.ShortageFrom(request, 0).Missing == 0;

        IEnumerable<Voter> VotersIn(Quorum quorum) => quorum.Rules.SelectMany(rule => rule.Rule.From).Distinct()
            .Where(principal => !request.KeepsFromDeciding(principal))
            .Select(principal => new Voter([principal], ApprovedIn: null));
    }

    /// <summary>True if the named people can still meet the policy, after the votes and delegations so far.</summary>
    public static bool IsReachable(Approval approval)
    {
        // A group that joined by escalation cannot run out of people, and counts for every rule outside the mandatory stages.
        return approval.Joined.Any(principal => principal.Kind == PrincipalKind.Group)
            ? AreMandatoryStagesReachable(approval)
            : CanMeet(approval, approval.Stage, CanBeExhausted, voter => voter);
    }

    /// <summary>True if the later stages cannot be met after this user has voted, who must therefore leave the open stage to others.</summary>
    public static bool IsNeededLater(Approval approval, string name)
    {
        var next = approval.Stage + 1;
        if (next >= approval.Request.Stages.Count || approval.Joined.Any(joined => joined.Kind == PrincipalKind.Group))
            return false;
        var later = approval.Request.Stages.Skip(next)
            .Where(stage => !stage.ShareVotes || HasDelegations(approval))
            .SelectMany(stage => stage.Rules);
        if (!later.Any(rule => rule.CanBeExhausted && rule.From.Any(listed => listed.Text == name)))
            return false;
        return CanMeet(approval, next, CanBeExhausted, voter => voter) && !CanMeet(approval, next, CanBeExhausted, AfterVoting);

        Voter AfterVoting(Voter voter) =>
            voter.ApprovedIn is null && voter.Principals[0].Text == name ? voter.AfterApproving(approval, approval.Stage) : voter;
    }

    /// <summary>False if a mandatory stage has too few people left. No escalation can change that.</summary>
    public static bool AreMandatoryStagesReachable(Approval approval) =>
        CanMeet(approval, approval.Stage, (stage, rule) => stage.IsMandatory && rule.CanBeExhausted, voter => voter);

    /// <summary>True if one set of rules of the open stage can still be met, regardless of the later stages.</summary>
    internal static bool CanMeetAlone(Approval approval, IReadOnlyList<Rule> rules)
    {
        List<Stage> stages = [.. approval.Request.Stages.Take(approval.Stage), approval.OpenStage.WithSets([rules])];
        return IsReachable(approval with { Request = approval.Request with { Stages = stages } });
    }

    /// <summary>How many more people would have to be able to vote on a new request, among those who are known to exist.</summary>
    public static int MissingVoters(ApprovalRequest request, KnownVoters known)
    {
        var trial = StageTrials.Pending(Guid.Empty, request, TrialTime);
        return new KnownVotes(trial, known).Search().ShortageFrom(request, 0).Missing;
    }

    /// <summary>
    /// Applies the same check to the people who are known to exist, and includes the groups whose members are known. It changes no
    /// decision, because operators can reactivate users and add members.
    /// </summary>
    /// <returns>Null if the request is decided, or if enough people may still be able to vote.</returns>
    public static VoterShortage? ShortageOf(Approval approval, KnownVoters known)
    {
        if (approval is not Approval.Pending { Ready: null })
            return null;
        approval = approval with { EscalationLevel = LastPossibleLevel(approval) };
        var voters = new KnownVotes(approval, known);
        if (voters.Search().ShortageFrom(approval.Request, approval.Stage) is not (var missing, { } quorum))
            return null;
        var votes = voters.In(quorum);
        var lacking = quorum.Rules.Where((_, rule) => quorum.Missing([.. votes, [rule]]) < missing).ToList();
        var joined = lacking.TrueForAll(rule => rule.Stage.IsMandatory) ? [] : approval.Joined;
        return VoterShortage.Of(approval, known, missing, lacking.ConvertAll(rule => rule.Rule), joined);
    }

    /// <summary>True if an approval uses up a voter whom a later stage needs.</summary>
    /// <param name="before">The state before the approval. A stage follows its open stage.</param>
    /// <param name="after">The state after the approval.</param>
    /// <param name="known">The possible voters.</param>
    public static bool StrandsLaterStage(Approval before, Approval after, KnownVoters known)
    {
        var missing = Missing(after);
        // The second comparison finds a voter whom both stages need, so that the request was already short of one.
        var next = before.Stage + 1;
        return missing > 0 && (missing > Missing(before) || Missing(after with { Stage = next }) > Missing(before with { Stage = next }));

        int Missing(Approval approval) => ShortageOf(approval, known)?.Missing ?? 0;
    }

    /// <summary>
    /// A level without a time is taken only at a timeout, or after a vote has made the policy unreachable. An approval in the last stage
    /// never does that, and neither does a rejection that decides the request.
    /// </summary>
    private static int LastPossibleLevel(Approval approval)
    {
        var request = approval.Request;
        var isLastStage = approval.Stage + 1 >= request.Stages.Count;
        if (approval.TimeoutAction == TimeoutAction.Escalate || request.RequireMinRejections > 1 || !isLastStage)
            return request.Escalation.Count;
        return Math.Max(approval.EscalationLevel, request.Escalation.ToList().FindLastIndex(level => level.AfterMs is not null) + 1);
    }

    private static bool CanBeExhausted(Stage stage, Rule rule) => rule.CanBeExhausted;

    private static bool CanMeet(Approval approval, int first, Func<Stage, Rule, bool> canRunOut, Func<Voter, Voter> change)
    {
        var search = new QuorumSearch(
            approval.Joined, canRunOut, quorum => quorum.Missing(quorum.VotesOf(Voters(approval, quorum, _ => true).Select(change))))
        {
            HasDelegations = HasDelegations(approval),
        };
        return search.ShortageFrom(approval.Request, first).Missing == 0;
    }

    private static bool HasDelegations(Approval approval) => approval.Delegations.Any(delegation => delegation.IsActive);

    /// <param name="isAssumed">True for the names that are assumed to belong to someone who can vote.</param>
    private static IEnumerable<Voter> Voters(Approval approval, Quorum quorum, Func<Principal, bool> isAssumed)
    {
        foreach (var voter in QuorumProgress.ApproversIn(approval, quorum.Rules.Exists(rule => rule.Stage.ShareVotes)))
            yield return voter;

        var chain = DelegationChain.Of(approval);
        var voted = approval.VotedNames();
        var named = quorum.Rules.SelectMany(rule => rule.Rule.From).Concat(approval.Joined);
        foreach (var person in named.Concat(chain.Active.Select(delegation => delegation.To)).Distinct().Where(isAssumed))
        {
            if (voted.Contains(person) || chain.HasDelegated(person) || approval.Request.KeepsFromDeciding(person))
                continue;
            List<Principal> delegated = [.. chain.ReceivedBy(person).SelectMany(delegation => delegation.Principals)];
            yield return new Voter([person, .. delegated], ApprovedIn: null) { Own = delegated.Count == 0 ? null : [person] };
        }
    }

    /// <summary>The votes that have been cast, and those that the known people can still cast.</summary>
    private sealed class KnownVotes(Approval approval, KnownVoters known)
    {
        private readonly Dictionary<int, Voter> rights = [];
        private readonly Dictionary<int, bool> canVote = [];

        public QuorumSearch Search()
        {
            var isOpenEnded = approval.Joined.Any(known.IsOpenEnded);
            return new QuorumSearch(
                approval.Joined,
                (stage, rule) => (stage.IsMandatory || !isOpenEnded) && known.CanRunOut(rule),
                quorum => quorum.Missing(In(quorum)))
            {
                HasDelegations = HasDelegations(approval),
            };
        }

        public List<IReadOnlyList<int>> In(Quorum quorum)
        {
            var assumed = Voters(approval, quorum, name => name.Kind != PrincipalKind.Group && !known.KnowsHolderOf(approval, name));
            var votes = quorum.VotesOf(assumed);

            // A rule with as many voters as all rules need together cannot run out, so the other members of a group are not checked.
            var enough = quorum.Places.Sum();
            var counts = new int[quorum.Rules.Count];
            for (var person = 0; person < known.People.Count && counts.Min() < enough; person++)
            {
                var rules = quorum.RulesOf(VoterOf(person));
                if (rules.All(rule => counts[rule] >= enough) || !CanVote(person))
                    continue;
                quorum.AddVotes(votes, VoterOf(person), rules);
                foreach (var rule in rules)
                    counts[rule]++;
            }

            return votes;
        }

        private Voter VoterOf(int person)
        {
            if (rights.TryGetValue(person, out var voter))
                return voter;
            var right = VotingRight.Of(approval, known.People[person]);
            var own = right.Received.Count == 0 ? null : right.Own;
            return rights[person] = new Voter(right.Principals, ApprovedIn: null, right.CountsForOpenRules) { Own = own };
        }

        private bool CanVote(int person) => canVote.TryGetValue(person, out var can)
            ? can
            : canVote[person] = KnownVoters.CanStillVote(approval, known.People[person]);
    }
}
