using Approvals.Domain.Inbox;
using Approvals.Domain.Notifications;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Domain.OutOfOffice;

/// <summary>
/// Delegates the votes of people who are out of office when a request or a stage opens. It makes ordinary delegations, which are decided like any
/// other, in the same commit as the event that opened the request or stage.
/// </summary>
public static class OutOfOfficeDelegation
{
    public const string Reason = "Out of office.";

    /// <summary>
    /// The command that delegates for a person. The person has the role approver in it, because the approval names the person, so it must not be made for people
    /// who are known to have lost the role. Whether the delegate may vote is checked when the delegate votes.
    /// </summary>
    /// <param name="standInPerson">Who has the name of the delegate, or had it last; null if nobody ever had it.</param>
    public static ApprovalCommand.Delegate Command(Principal person, Principal standIn, Person? standInPerson = null) =>
        new(new Caller(person, [], Roles.Approver), standIn, Reason, Automatic: true) { ToPerson = standInPerson };

    /// <summary>Adds the delegations that follow from the events of a result.</summary>
    /// <param name="standInOf">Returns the delegate of a person who is out of office at that time; otherwise null.</param>
    /// <param name="personOf">Returns the current or last holder of the name of a delegate or of a person who is out of office.</param>
    /// <returns>The result with these delegations. If a delegation is refused, the voting right stays with the person.</returns>
    public static DecisionResult Delegate(Guid id, DecisionResult result, DateTimeOffset now, Func<Principal, Principal?> standInOf, Func<Principal, Person?>? personOf = null)
    {
        var asked = new Queue<Principal>(AskedBy(result));
        var tried = new HashSet<Principal>();
        while (asked.TryDequeue(out var person))
        {
            if (standInOf(person) is not { } standIn || result.After is not Approval.Pending pending || !NotificationRelevance.HasOpenVote(pending, person.Text) || !tried.Add(person))
                continue;
            if (pending.IsExcludedByReset(personOf?.Invoke(person)))
                continue;
            var delegated = Decider.Decide(id, pending, Command(person, standIn, personOf?.Invoke(standIn)), now);
            if (delegated.Refusal is not null)
                continue;
            result = Join(result, delegated);
            asked.Enqueue(standIn);
        }

        return result;
    }

    /// <summary>Only people who were not asked before, because a person may have revoked an earlier delegation on purpose.</summary>
    private static IEnumerable<Principal> AskedBy(DecisionResult result) => result.Events
        .SelectMany(recorded => recorded.Event switch
        {
            ApprovalEvent.Requested or ApprovalEvent.StageOpened => Open(result.After!),
            ApprovalEvent.Escalated escalated => escalated.To,
            ApprovalEvent.Delegated delegated => [delegated.To],
            _ => [],
        })
        .Where(principal => principal.IsUser);

    private static IEnumerable<Principal> Open(Approval approval)
    {
        foreach (var row in InboxRow.Of(approval))
        {
            if (row.Open && Principal.TryParse(row.Principal, out var person))
                yield return person;
        }
    }

    /// <summary>
    /// A delegation does not move the deadline, so the result stays valid for as long as it was. The second decision applies only timers that the first one
    /// set and that are due at once, such as an escalation 0 ms after the creation.
    /// </summary>
    private static DecisionResult Join(DecisionResult first, DecisionResult second) => first with
    {
        After = second.After,
        Events = [.. first.Events, .. second.Events],
        NotBefore = second.NotBefore ?? first.NotBefore,
    };
}
