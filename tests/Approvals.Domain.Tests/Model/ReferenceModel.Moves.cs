using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Model;

/// <summary>The effect of each command. The order of the checks matters, because it decides which refusal the caller gets.</summary>
internal sealed partial class ReferenceModel
{
    private bool IsStale(ModelAction move) => move.Guard is 2 or 4 || move.Guard == 1 && !isCurrentVersion(move) || move.Guard == 3 && !isCurrentRevision(move);

    /// <summary>A command has the version that was current before its time passed. Timers may have changed the version since then.</summary>
    private Func<ModelAction, bool> isCurrentVersion = _ => true;

    private Func<ModelAction, bool> isCurrentRevision = _ => true;

    public void SetCurrentVersion(int version, int revision)
    {
        isCurrentVersion = _ => version == Version;
        isCurrentRevision = _ => revision == Revision;
    }

    private RefusalCode? Vote(ModelAction move, string me, HashSet<string> names, IReadOnlyList<string> returned)
    {
        var principals = PrincipalsOf(me, names);
        var approve = move.Kind == ModelActionKind.Approve;
        if (!HasRole(me, Roles.Approver))
            return RefusalCode.Forbidden;
        if (me == RandomScenario.Requester && !plan.SelfApproval)
            return RefusalCode.SelfApproval;
        if (!votes.TryGetValue(me, out var earlier) && (activeDelegations.ContainsKey(me) || !CountsAnywhere(principals)))
            return RefusalCode.NotAnApprover;
        var conflict = approve && !erased && move.Amount is not null && FixedAmount is not null && move.Amount != FixedAmount
            ? RefusalCode.InputsConflict
            : (RefusalCode?)null;
        if (earlier?.Approve == approve)
            return conflict;
        if (IsStale(move))
            return RefusalCode.VersionMismatch;
        if (Decided)
            return RefusalCode.AlreadyDecided;
        if (earlier is not null)
            return RefusalCode.AlreadyVoted;
        if (!CountsIn(Stage, principals))
            return RefusalCode.StageNotOpen;
        if (approve && HasCountedBySilence(me))
            return RefusalCode.AlreadyVoted;
        if (conflict is not null)
            return conflict;
        var delegators = DelegatorsOf(me).Where(from => CountsIn(Stage, activeDelegations[from].Principals));
        var usable = delegators.Where(from => !approve || !IsDelegatorUsedUp(from));
        var cast = new Cast(approve, Stage, names, usable.ToDictionary(from => from, from => activeDelegations[from].Principals));
        votes[me] = cast with { Amount = move.Amount ?? FixedAmount ?? "null" };
        everVoted.Add(me);
        Version++;
        foreach (var delegator in returned)
            TakeBack(delegator);
        if (votes.Values.Count(vote => !vote.Approve) >= plan.Rejections)
            Decide("rejected", "votes");
        ApplyConsequences();
        return null;
    }

    private RefusalCode? Retract(ModelAction move, string me, HashSet<string> names)
    {
        if (!HasRole(me, Roles.Approver))
            return RefusalCode.Forbidden;
        var voted = votes.TryGetValue(me, out var vote);
        if (!everVoted.Contains(me) && (activeDelegations.ContainsKey(me) || !CountsAnywhere(PrincipalsOf(me, names))))
            return RefusalCode.NotAnApprover;
        if (!voted && (!Decided || everVoted.Contains(me)))
            return null;
        if (IsStale(move))
            return RefusalCode.VersionMismatch;
        if (Decided)
            return RefusalCode.AlreadyDecided;
        if (vote!.Stage != Stage)
            return RefusalCode.StageNotOpen;
        if (retractions == 50)
            return RefusalCode.TooMany;
        votes.Remove(me);
        retractions++;
        Version++;
        return null;
    }

    private RefusalCode? Delegate(ModelAction move, string me, HashSet<string> names)
    {
        var to = RandomScenario.Targets[move.To];
        if (!HasRole(me, Roles.Approver))
            return RefusalCode.Forbidden;
        if (me == RandomScenario.Requester && !plan.SelfApproval)
            return RefusalCode.SelfApproval;
        if (!activeDelegations.ContainsKey(me) && !CountsAnywhere(PrincipalsOf(me, names)))
            return RefusalCode.NotAnApprover;
        if (activeDelegations.TryGetValue(me, out var existing) && existing.To == to)
            return null;
        if (IsStale(move))
            return RefusalCode.VersionMismatch;
        if (Decided)
            return RefusalCode.AlreadyDecided;
        if (votes.ContainsKey(me))
            return RefusalCode.AlreadyVoted;
        if (!to.StartsWith("user:", StringComparison.Ordinal) || activeDelegations.ContainsKey(me) || LeadsTo(to, me) || to == RandomScenario.Requester && !plan.SelfApproval)
            return RefusalCode.DelegationRefused;
        if (IsDelegateUsedUp(to))
            return RefusalCode.DelegationRefused;
        activeDelegations[me] = (to, names);
        if (!Reachable())
        {
            activeDelegations.Remove(me);
            return RefusalCode.DelegationRefused;
        }

        if (delegations >= 50)
        {
            activeDelegations.Remove(me);
            return RefusalCode.TooMany;
        }

        delegations++;
        everReceived.Add(to);
        everDelegated.Add(me);
        Version++;
        return null;
    }

    private RefusalCode? RevokeDelegation(ModelAction move, string me)
    {
        if (!HasRole(me, Roles.Approver))
            return RefusalCode.Forbidden;
        if (!activeDelegations.ContainsKey(me) && (!Decided || everDelegated.Contains(me)))
            return null;
        if (IsStale(move))
            return RefusalCode.VersionMismatch;
        if (Decided)
            return RefusalCode.AlreadyDecided;
        if (IsNeeded(me))
            return RefusalCode.AlreadyVoted;
        TakeBack(me);
        return null;
    }

    private RefusalCode? Comment(ModelAction move, string me, HashSet<string> names)
    {
        if (!HasRole(me, Roles.Approver) && me != RandomScenario.Operator)
            return RefusalCode.Forbidden;
        if (IsStale(move))
            return RefusalCode.VersionMismatch;
        if (erased)
            return RefusalCode.AlreadyDecided;
        if (comments == 200)
            return RefusalCode.TooMany;
        comments++;
        if (CanVoteNowOrLater(me, names))
            commenters.Add(me);
        Version++;
        return null;
    }

    private RefusalCode? Remind(ModelAction move, string me)
    {
        if (me != RandomScenario.Requester && me != RandomScenario.Operator)
            return RefusalCode.Forbidden;
        if (IsStale(move))
            return RefusalCode.VersionMismatch;
        if (Decided)
            return RefusalCode.AlreadyDecided;
        if (lastReminder is { } last && now < last + 60_000)
            return null;
        lastReminder = now;
        Version++;
        return null;
    }

    private RefusalCode? Complete(ModelAction move, string me, string status, string cause, RefusalCode? right)
    {
        if (right is not null)
            return right;
        if (Status == status && Cause == cause && DecidedBy == me)
            return null;
        if (IsStale(move))
            return RefusalCode.VersionMismatch;
        if (Decided)
            return RefusalCode.AlreadyDecided;
        Decide(status, cause);
        DecidedBy = me;
        return null;
    }

    private RefusalCode? Erase(ModelAction move, string me)
    {
        if (me != RandomScenario.Operator)
            return RefusalCode.Forbidden;
        if (erased)
            return null;
        if (IsStale(move))
            return RefusalCode.VersionMismatch;
        if (!Decided)
            return RefusalCode.NotDecided;
        erased = true;
        Version++;
        return null;
    }

    private void Decide(string status, string cause)
    {
        (Status, Cause, Deadline) = (status, cause, null);
        Version++;
    }

    private void ApplyConsequences()
    {
        while (!Decided)
        {
            if (IsComplete(Stage))
            {
                if (Stage == plan.Stages.Count - 1)
                {
                    Decide("approved", silentEarlier is null ? "votes" : "timeout");
                    return;
                }

                OpenNextStage();
            }
            else if (Reachable())
            {
                return;
            }
            else if (Level < plan.Escalation.Count)
            {
                stagesOfLevels.Add(Stage);
                timesOfLevels.Add(now);
                hasEarlyLevel = true;
                Version++;
            }
            else
            {
                Decide("rejected", "unreachable");
            }
        }
    }

    private void OpenNextStage()
    {
        Stage++;
        Version++;
        Revision = Version;
        openedAt = now;
        if (plan.Action == TimeoutAction.Approve && Deadline != now + plan.TimeoutMs)
            (Deadline, remindersSent) = (now + plan.TimeoutMs, 0);
    }

    private void ApplyDueTimers(bool followsOutage)
    {
        while (!Decided)
        {
            var due = new List<(long At, int Rank)>();
            if (plan.Escalation.Skip(Level).FirstOrDefault(level => level.AfterMs is not null)?.AfterMs is { } after)
                due.Add((after, 2));
            var marks = plan.Reminders.Distinct().OrderByDescending(mark => mark).ToList();
            if (Deadline is { } until)
            {
                due.Add((until, 0));
                if (until > now)
                    due.AddRange(marks.Skip(remindersSent).Where(mark => mark < plan.TimeoutMs).Take(1).Select(mark => (until - mark, 1)));
            }

            var (at, rank) = due.Count == 0 ? (long.MaxValue, 0) : due.Min();
            if (at > now)
                return;
            if (rank == 1)
            {
                remindersSent = marks.Count(mark => Deadline - mark <= now);
                Version++;
                continue;
            }

            if (rank == 0 && (plan.Action != TimeoutAction.Escalate || Level == plan.Escalation.Count))
            {
                TimeOut(canPass: plan.Action == TimeoutAction.Approve && !followsOutage);
                continue;
            }

            stagesOfLevels.Add(Stage);
            timesOfLevels.Add(at);
            Version++;
            if (rank == 0)
                (Deadline, remindersSent) = (now + plan.TimeoutMs, 0);
            ApplyConsequences();
        }
    }
}
