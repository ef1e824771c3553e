using Approvals.Domain.Participants;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Silence;
using Approvals.Domain.Tests.Combinations.Simulation;

namespace Approvals.Domain.Tests.Silence.Simulation;

/// <summary>
/// One request, its people and its server, in steps of ten seconds. The rule gets only the evidence that a server would have at the
/// timeout. The oracle learns at every step whose rejection would have been accepted.
/// </summary>
internal sealed class SilentHistory
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(10);

    private readonly Random random;
    private readonly SilenceOracle oracle;
    private readonly Dictionary<Principal, Caller> callers = [];
    private readonly HashSet<Principal> deactivated = [];
    private readonly Dictionary<Principal, DateTimeOffset> changes = [];
    private readonly Dictionary<Principal, OutOfOfficePeriod> absences = [];
    private Approval approval;
    private DateTimeOffset now = Start;

    /// <summary>Null during an outage.</summary>
    private DateTimeOffset? availableSince = Start;

    public SilentHistory(Random random)
    {
        this.random = random;
        foreach (var (index, name) in RandomSilentRequests.People.Index())
        {
            var groups = RandomSilentRequests.Groups.Where(_ => random.OneIn(3));
            var person = new Person(new Guid(index + 1, 0, 0, new byte[8]), [new HeldName(name, HeldName.Always)]);
            callers[name] = new Caller(name, [.. groups], Roles.Approver | Roles.Requester) { Person = person };
        }

        var request = RandomSilentRequests.Next(random);
        oracle = new SilenceOracle(request, callers);
        approval = Decider.Decide(Id, null, Create(request, by: callers[Rita.Self]), now).After!;
    }

    /// <returns>The situations that the oracle has judged.</returns>
    public IReadOnlyList<string> Run()
    {
        var calm = random.Pick([1, 2, 6]);
        while (approval is Approval.Pending)
        {
            if (random.OneIn(calm))
                ChangeSomething();
            if (approval is not Approval.Pending)
                break;
            if (oracle.IsFinalPeriod(now))
                oracle.Observe(PossibleRejections());

            now += Step;
            if (availableSince is null && random.OneIn(2))
                availableSince = now;
            Send(RunDueTimers());
        }

        return oracle.Seen;
    }

    private void ChangeSomething()
    {
        var caller = callers[random.Pick(RandomSilentRequests.People)];
        var other = callers[random.Pick(RandomSilentRequests.People)];
        switch (random.Next(24))
        {
            case < 6:
                SendAs(caller, Approve(caller));
                break;
            case 6:
                SendAs(caller, Reject(caller));
                break;
            case < 9:
                SendAs(caller, Retract(caller));
                break;
            case < 13:
                SendAs(caller, DelegateTo(caller, other) with { ToPerson = other.Person });
                break;
            case < 16:
                SendAs(caller, RevokeDelegation(caller));
                break;
            case < 18:
                LeaveOrReturn(caller.Self, other.Self);
                break;
            case < 20:
                DeactivateOrReactivate(caller.Self);
                break;
            case < 23:
                JoinOrLeave(caller, random.Pick(RandomSilentRequests.Groups));
                break;
            default:
                availableSince = null;
                break;
        }
    }

    private void LeaveOrReturn(Principal name, Principal standIn)
    {
        if (!IsAway(name))
            absences[name] = new OutOfOfficePeriod(now, now + (Step * random.Next(1, 15)), standIn.Text);
        else
            absences[name] = absences[name] with { To = now };
        oracle.Disturb(now);
    }

    private void DeactivateOrReactivate(Principal name)
    {
        if (!deactivated.Remove(name))
            deactivated.Add(name);
        changes[name] = now;
        oracle.Disturb(now);
    }

    /// <summary>The evidence names either the member or the group, as it does for local groups and for SCIM.</summary>
    private void JoinOrLeave(Caller caller, Principal group)
    {
        var groups = caller.Groups.ToHashSet();
        if (!groups.Remove(group))
        {
            groups.Add(group);
            changes[random.OneIn(2) ? caller.Self : group] = now;
        }

        callers[caller.Self] = caller with { Groups = groups };
        oracle.Disturb(now);
    }

    private bool IsAway(Principal name) => absences.TryGetValue(name, out var away) && now < away.To;

    private bool CanAct(Caller caller) => availableSince is not null && !deactivated.Contains(caller.Self) && !IsAway(caller.Self);

    private void SendAs(Caller caller, ApprovalCommand command)
    {
        if (CanAct(caller))
            Send(command);
    }

    private void Send(ApprovalCommand command)
    {
        if (availableSince is not { } since)
            return;
        var evidence = new SilenceEvidence
        {
            AvailableSince = since,
            People = [.. callers.Values.Where(caller => !deactivated.Contains(caller.Self))],
            Changes = changes,
            Absences = absences,
        };
        var result = Decider.Decide(Id, approval, command, now, evidence: evidence);
        approval = result.After!;
        foreach (var recorded in result.Events)
            oracle.Judge(recorded);
    }

    /// <summary>Tries a rejection by each person without committing it. A person who has voted retracts the vote first.</summary>
    private List<ApprovalEvent.VoteCast> PossibleRejections()
    {
        List<ApprovalEvent.VoteCast> rejections = [];
        foreach (var caller in callers.Values.Where(CanAct))
        {
            var hasVoted = approval.Votes.Any(vote => vote.By == caller.Self);
            var before = hasVoted ? Decider.Decide(Id, approval, Retract(caller), now).After : approval;
            var events = Decider.Decide(Id, before, Reject(caller), now).Events.Select(recorded => recorded.Event);
            rejections.AddRange(events.OfType<ApprovalEvent.VoteCast>().Where(vote => vote.Verdict == Verdict.Reject));
        }

        return rejections;
    }
}
