using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Model;

/// <summary>
/// A second and very simple implementation of the rules, to compare the domain with. Names are strings, state is kept in dictionaries, and all
/// assignments are tried. It shares only the shape of a policy, the roles and the refusal codes with the domain.
/// </summary>
internal sealed partial class ReferenceModel(RandomScenario scenario)
{
    /// <param name="Own">The names as which the voter counts.</param>
    /// <param name="Delegated">The names as which each delegator counts.</param>
    private sealed record Cast(bool Approve, int Stage, HashSet<string> Own, Dictionary<string, HashSet<string>> Delegated)
    {
        public HashSet<string> Principals => [.. Own, .. Delegated.Values.SelectMany(names => names)];

        /// <summary>The JSON value that the voter sent, or that was fixed when they sent none.</summary>
        public string Amount { get; init; } = "null";
    }

    private readonly ReferencePolicy plan = scenario.Plan;
    private readonly Dictionary<string, Cast> votes = [];
    private readonly Dictionary<string, (string To, HashSet<string> Principals)> activeDelegations = [];
    private readonly HashSet<string> everVoted = [], everReceived = [], everDelegated = [];
    private readonly Dictionary<string, string> keys = [];

    /// <summary>For each escalation level that was taken, the stage that was open then.</summary>
    private readonly List<int> stagesOfLevels = [];
    private long now;
    private long? lastReminder;
    private int remindersSent;
    private bool erased;
    private int comments = scenario.Plan.IsNearLimits ? 199 : 0, retractions = scenario.Plan.IsNearLimits ? 49 : 0, delegations = scenario.Plan.IsNearLimits ? 49 : 0;

    public string Status { get; private set; } = "pending";

    public string? Cause { get; private set; }

    public string? DecidedBy { get; private set; }

    public int Stage { get; private set; }

    public int Level => stagesOfLevels.Count;

    public int Version { get; private set; } = scenario.Plan.IsNearLimits ? 1 + 199 + 2 * 49 + 2 * 49 : 1;

    public int Revision { get; private set; } = 1;

    /// <summary>Milliseconds since the create.</summary>
    public long? Deadline { get; private set; } = scenario.Plan.TimeoutMs;

    public int Approved => ApprovedIn(Stage);

    /// <summary>The amount to which a person agreed with their approving vote.</summary>
    public string AmountOf(string person) => votes[person].Amount;

    private string? FixedAmount => votes.Values.FirstOrDefault(vote => vote.Approve)?.Amount;

    /// <summary>Returns null if the command was carried out now or before, else the refusal.</summary>
    /// <param name="returned">
    /// The delegators who got their right back with the vote. The model does not choose them. <see cref="DelegationProperties"/> says what must hold for the choice.
    /// </param>
    public RefusalCode? Apply(ModelAction move, long at, IReadOnlyList<string> returned, SilenceChoices choices)
    {
        RecordRights();
        now = at;
        chosen = choices;
        ApplyDueTimers(RandomScenario.FollowsOutage(move));
        if (move.Kind == ModelActionKind.RunDueTimers)
            return null;
        var me = RandomScenario.People[move.Who];
        var names = new HashSet<string>(scenario.GroupsOf(move)) { me };
        if (!MayRead(me, names))
            return RefusalCode.NotFound;
        if (move.Key != 0 && keys.TryGetValue(RandomScenario.ScopeOf(move), out var body))
            return body == RandomScenario.BodyOf(move) ? null : RefusalCode.IdempotencyKeyReused;
        var before = Version;
        var answer = move.Kind switch
        {
            ModelActionKind.Approve or ModelActionKind.Reject => Vote(move, me, names, returned),
            ModelActionKind.Retract => Retract(move, me, names),
            ModelActionKind.Delegate => Delegate(move, me, names),
            ModelActionKind.RevokeDelegation => RevokeDelegation(move, me),
            ModelActionKind.Comment => Comment(move, me, names),
            ModelActionKind.Remind => Remind(move, me),
            ModelActionKind.Cancel => Complete(move, me, "cancelled", "cancel", me == RandomScenario.Operator || me == RandomScenario.Requester ? null : RefusalCode.Forbidden),
            ModelActionKind.Override => Complete(move, me, move.To % 2 == 0 ? "approved" : "rejected", "override", HasRole(me, Roles.Operator) ? null : RefusalCode.Forbidden),
            _ => Erase(move, me),
        };
        if (move.Key != 0 && Version > before)
            keys[RandomScenario.ScopeOf(move)] = RandomScenario.BodyOf(move);
        return answer;
    }

    private static bool HasRole(string person, Roles role) => RandomScenario.RolesOf(person).HasFlag(role);

    private bool Decided => Status != "pending";

    /// <summary>Who joined while this stage or an earlier one was open.</summary>
    private IEnumerable<string> JoinedFor(int stage) =>
        plan.Escalation.Where((_, level) => level < Level && stagesOfLevels[level] <= stage).SelectMany(level => level.To).Select(name => name.Text);

    private bool Counts(int stage, Approvals.Domain.Policy.Rule rule, HashSet<string> principals) =>
        rule.From.Count == 0 || rule.From.Any(name => principals.Contains(name.Text)) || JoinedFor(stage).Any(principals.Contains);

    private bool MayRead(string me, HashSet<string> names)
    {
        if (HasRole(me, Roles.Operator) || HasRole(me, Roles.Auditor) || me == RandomScenario.Requester)
            return true;
        return CountsAnywhere(names) || everVoted.Contains(me) || everReceived.Contains(me);
    }

    private int ApprovedIn(int stage) => MostFilledPlaces(
        [.. votes.Values.Where(vote => vote.Approve && vote.Stage == stage).Select(vote => vote.Principals)],
        [.. plan.Stages[stage].Rules.Select(rule => (rule.Min, (Func<HashSet<string>, bool>)(principals => Counts(stage, rule, principals))))]);

    private bool IsComplete(int stage) => ApprovedIn(stage) == plan.Stages[stage].Rules.Sum(rule => rule.Min);

    /// <summary>Who votes with this person's right: whoever has voted with it, else the last delegate.</summary>
    private string Holder(string person)
    {
        while (activeDelegations.TryGetValue(person, out var next))
            person = votes.Keys.FirstOrDefault(voter => votes[voter].Delegated.ContainsKey(person)) ?? next.To;
        return person;
    }

    private bool LeadsTo(string person, string end)
    {
        while (person != end && activeDelegations.TryGetValue(person, out var next))
            person = next.To;
        return person == end;
    }

    /// <summary>True if a vote counts only with this person's right, or a closed stage is complete only with it.</summary>
    private bool IsNeeded(string delegator)
    {
        if (votes.Values.FirstOrDefault(vote => vote.Delegated.ContainsKey(delegator)) is not { } cast)
            return false;
        var wasComplete = IsComplete(cast.Stage);
        cast.Delegated.Remove(delegator, out var names);
        var isNeeded = !CountsIn(cast.Stage, cast.Principals) || cast.Stage < Stage && wasComplete && !IsComplete(cast.Stage);
        cast.Delegated.Add(delegator, names!);
        return isNeeded;
    }

    private void TakeBack(string delegator)
    {
        activeDelegations.Remove(delegator);
        foreach (var vote in votes.Values)
            vote.Delegated.Remove(delegator);
        Version++;
    }

    private List<string> DelegatorsOf(string person) => [.. activeDelegations.Keys.Where(from => from != person && Holder(from) == person)];

    private HashSet<string> PrincipalsOf(string me, HashSet<string> names)
    {
        var principals = new HashSet<string>(names);
        foreach (var from in DelegatorsOf(me))
            principals.UnionWith(activeDelegations[from].Principals);
        return principals;
    }

    private bool CountsIn(int stage, HashSet<string> principals) => plan.Stages[stage].Rules.Any(rule => Counts(stage, rule, principals));

    private bool CountsAnywhere(HashSet<string> principals) => Enumerable.Range(0, plan.Stages.Count).Any(stage => CountsIn(stage, principals));

    /// <summary>The largest number of places that these people can fill. Every person is tried for every rule.</summary>
    private static int MostFilledPlaces(List<HashSet<string>> people, List<(int Min, Func<HashSet<string>, bool> Fits)> rules)
    {
        var free = rules.ConvertAll(rule => rule.Min);
        return Try(0);

        int Try(int person)
        {
            if (person == people.Count)
                return 0;
            var best = Try(person + 1);
            for (var rule = 0; rule < rules.Count; rule++)
            {
                if (free[rule] == 0 || !rules[rule].Fits(people[person]))
                    continue;
                free[rule]--;
                best = Math.Max(best, 1 + Try(person + 1));
                free[rule]++;
            }

            return best;
        }
    }

    private bool Reachable()
    {
        if (JoinedFor(Stage).Any(name => name.StartsWith("group:", StringComparison.Ordinal)))
            return true;
        var places = new List<(int Min, Func<HashSet<string>, bool> Fits)>();
        for (var stage = Stage; stage < plan.Stages.Count; stage++)
        {
            var at = $"only stage {stage}";
            foreach (var rule in plan.Stages[stage].Rules.Where(rule => rule.From.Count > 0 && rule.From.All(name => name.IsUser)))
                places.Add((rule.Min, principals => Counts(Stage, rule, principals) && (!principals.Any(IsBound) || principals.Contains(at))));
        }

        var people = votes.Values.Where(vote => vote.Approve && vote.Stage == Stage).Select(vote => new HashSet<string>(vote.Principals) { $"only stage {Stage}" })
            .Concat(RandomScenario.People.Where(person => !votes.ContainsKey(person) && !activeDelegations.ContainsKey(person) && (plan.SelfApproval || person != RandomScenario.Requester))
                .Select(person => PrincipalsOf(person, [person])));
        return MostFilledPlaces([.. people], places) == places.Sum(place => place.Min);
    }

    private static bool IsBound(string name) => name.StartsWith("only stage", StringComparison.Ordinal);
}
