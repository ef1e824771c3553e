using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Model;

/// <summary>
/// Approval by timeout. The domain chooses which of several silent people fill a stage, so the model checks what must pass and what must
/// not, and follows <see cref="SilenceChoices"/> in between. A policy of this model has at most two stages.
/// </summary>
internal sealed partial class ReferenceModel
{
    /// <summary>After each command, the names as which each person could have voted.</summary>
    private readonly List<(long At, Dictionary<string, HashSet<string>> Names)> rights = [];

    /// <summary>The people who could vote when they commented.</summary>
    private readonly HashSet<string> commenters = [];

    private readonly List<long> timesOfLevels = [];
    private SilenceChoices chosen = new(HasPassed: false, IsAlreadyCounted: false, []);
    private long openedAt;
    private bool hasEarlyLevel;

    /// <summary>The silent approvers of the first stage; null unless it passed by silence.</summary>
    private List<string>? silentEarlier;

    /// <summary>The silent approvers without whom the first stage would not have passed.</summary>
    private List<string> neededEarlier = [];

    private void RecordRights()
    {
        var names = new Dictionary<string, HashSet<string>>();
        foreach (var (who, person) in RandomScenario.People.Index())
        {
            var isExcluded = person == RandomScenario.Requester && !plan.SelfApproval;
            if (HasRole(person, Roles.Approver) && !isExcluded && !activeDelegations.ContainsKey(person))
                names[person] = PrincipalsOf(person, [person, .. scenario.GroupsOf(who)]);
        }

        rights.Add((now, names));
    }

    private void TimeOut(bool canPass)
    {
        var start = Math.Max(Deadline!.Value - 60_000, openedAt);
        var period = rights[rights.FindLastIndex(entry => entry.At <= start)..].ConvertAll(entry => entry.Names);
        var silent = period[0].Keys.Except(votes.Keys).Where(person => period.TrueForAll(names => names.ContainsKey(person))).ToList();
        var joined = plan.Escalation.Where((_, level) => level < Level && timesOfLevels[level] <= start).SelectMany(level => level.To);
        var isStable = !hasEarlyLevel && period.TrueForAll(names => HaveSameRights(names, period[0]));
        var isUnopposed = votes.Values.All(vote => vote.Approve) && commenters.All(votes.ContainsKey);
        var mayPass = canPass && isUnopposed && Completes(silent.Except(neededEarlier));
        var mustPass = mayPass && isStable && Completes(silent.Where(person => !CanHaveCounted(person)));
        if (!mustPass && !(mayPass && chosen.HasPassed))
        {
            Decide("rejected", "timeout");
        }
        else if (Stage == plan.Stages.Count - 1)
        {
            Decide("approved", "timeout");
        }
        else
        {
            neededEarlier = silent.FindAll(person => !Completes(silent.Where(other => other != person)));
            silentEarlier = silent.FindAll(person => CountsIn(Stage, NamesThroughout(person)));
            OpenNextStage();
            ApplyConsequences();
        }

        HashSet<string> NamesThroughout(string person) =>
            [.. period[0][person].Where(name => period.TrueForAll(all => all[person].Contains(name)))];

        bool Completes(IEnumerable<string> people)
        {
            var approvals = votes.Values.Where(vote => vote.Stage == Stage).Select(vote => vote.Principals).ToList();
            var rules = plan.Stages[Stage].Rules;
            var places = rules.Select(rule => (rule.Min, (Func<HashSet<string>, bool>)(names => approvals.Contains(names)
                ? Counts(Stage, rule, names)
                : rule.IsAnyone || rule.From.Concat(joined).Any(name => names.Contains(name.Text)))));
            return MostFilledPlaces([.. approvals, .. people.Select(NamesThroughout)], [.. places]) == rules.Sum(rule => rule.Min);
        }
    }

    private bool CanVoteNowOrLater(string person, HashSet<string> names)
    {
        var isExcluded = person == RandomScenario.Requester && !plan.SelfApproval;
        if (!HasRole(person, Roles.Approver) || isExcluded || activeDelegations.ContainsKey(person))
            return false;
        return Enumerable.Range(Stage, plan.Stages.Count - Stage).Any(stage => CountsIn(stage, PrincipalsOf(person, names)));
    }

    private static bool HaveSameRights(Dictionary<string, HashSet<string>> left, Dictionary<string, HashSet<string>> right) =>
        left.Count == right.Count && left.All(person => right.TryGetValue(person.Key, out var names) && names.SetEquals(person.Value));

    private bool CanHaveCounted(string person) =>
        silentEarlier is not null && DelegatorsOf(person).Append(person).Any(silentEarlier.Contains);

    private bool HasCountedBySilence(string person) =>
        neededEarlier.Contains(person) || (CanHaveCounted(person) && chosen.IsAlreadyCounted);

    /// <summary>A person whose silence has counted could not approve with a delegated right.</summary>
    private bool IsDelegateUsedUp(string person)
    {
        if (silentEarlier?.Contains(person) != true || HasUsedRight(person))
            return false;
        // A person's silence can also become necessary when other silent people vote in the second stage.
        return neededEarlier.Contains(person) || (silentEarlier.Exists(HasUsedRight) && chosen.IsDelegationRefused);

        bool HasUsedRight(string name) => votes.ContainsKey(name) || votes.Values.Any(vote => vote.Delegated.ContainsKey(name));
    }

    private bool IsDelegatorUsedUp(string person) =>
        neededEarlier.Contains(person) || (silentEarlier?.Contains(person) == true && !chosen.Delegators.Contains(person));
}
