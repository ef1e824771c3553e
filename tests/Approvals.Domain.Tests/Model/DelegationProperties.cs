using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Model;

/// <summary>
/// What must hold for delegated voting rights after each command, whichever rights a vote uses or gives back. This is checked by sending further commands, and not by
/// choosing the rights a second time.
/// </summary>
internal static class DelegationProperties
{
    /// <summary>The people whose delegation an approval has ended.</summary>
    public static IReadOnlyList<string> ReturnedBy(DecisionResult result) =>
        [.. Returned(result).Select(recorded => ((ApprovalEvent.DelegationRevoked)recorded.Event).From.Text)];

    public static void ShouldHold(Approval before, ApprovalCommand command, DecisionResult result, DateTimeOffset now)
    {
        ShouldReturnOnlyMissingRights(before, result);
        ShouldNotEndNeedlessly(before, command, result, now);
        // Without an active delegation nobody can be shut out, and after the decision nobody can revoke.
        if (result.After is Approval.Pending pending && pending.Delegations.Any(delegation => delegation.IsActive))
            ShouldShutOutNobody(Decider.Decide(Id, pending, RunDueTimers(), now).After!, now);
    }

    /// <summary>
    /// If one of the delegations that an approval has ended were still in force, too few people would be left to meet the policy, even after all escalations.
    /// </summary>
    private static void ShouldReturnOnlyMissingRights(Approval before, DecisionResult result)
    {
        foreach (var needless in Returned(result))
        {
            var vote = result.Events.Single(recorded => recorded.Event is ApprovalEvent.VoteCast);
            var after = result.Events.Where(recorded => recorded.Version <= vote.Version).Concat(Returned(result).Where(recorded => recorded != needless))
                .Aggregate(before, Evolver.Evolve);
            Reachability.IsReachable(after with { EscalationLevel = after.Request.Escalation.Count }).ShouldBeFalse($"{needless.Event} was needless");
        }
    }

    /// <summary>If an approval ends the request as unreachable, it would also do so, or be refused, if any of the delegators had revoked before.</summary>
    private static void ShouldNotEndNeedlessly(Approval before, ApprovalCommand command, DecisionResult result, DateTimeOffset now)
    {
        if (!result.Changed || command is not ApprovalCommand.CastVote { Verdict: Verdict.Approve } || !IsUnreachable(result))
            return;
        List<Principal> delegators = [.. before.Delegations.Where(delegation => delegation.IsActive).Select(delegation => delegation.From)];
        for (var choice = 1; choice < 1 << delegators.Count; choice++)
        {
            var revoked = before;
            for (var i = 0; i < delegators.Count; i++)
            {
                if ((choice & (1 << i)) != 0)
                    revoked = Decider.Decide(Id, revoked, RevokeDelegation(CallerOf(delegators[i])), now).After!;
            }

            var other = Decider.Decide(Id, revoked, command with { IfMatch = null, Revision = null, Key = null }, now);
            (other.Refusal is not null || IsUnreachable(other)).ShouldBeTrue($"it would go on after revocations by {choice:b} of {string.Join(", ", delegators)}");
        }
    }

    /// <summary>
    /// Whoever delegated can revoke, unless a vote was cast with the right. Because a vote counts once, it holds back one delegator at most. While its stage is open, it
    /// can be retracted.
    /// </summary>
    private static void ShouldShutOutNobody(Approval approval, DateTimeOffset now)
    {
        var voters = new HashSet<Principal>();
        foreach (var delegator in approval.Delegations.Where(delegation => delegation.IsActive).Select(delegation => CallerOf(delegation.From)))
        {
            if (!IsHeldBack(approval, delegator, now))
                continue;
            var vote = approval.Votes.Single(cast => cast.Delegators.Contains(delegator.Self));
            voters.Add(vote.By).ShouldBeTrue($"the vote of {vote.By} holds back two delegators");
            (vote.OnBehalfOf == delegator.Self || approval.Request.Stages[vote.Stage].Rules.Count > 1).ShouldBeTrue($"{vote.By} does not need {delegator.Self}");
            if (vote.Stage != approval.Stage || approval.Retractions == Limits.Retractions)
                continue;
            var retracted = Decider.Decide(Id, approval, Retract(CallerOf(vote.By)), now).After!;
            IsHeldBack(retracted, delegator, now).ShouldBeFalse($"{delegator.Self} cannot revoke after the retraction");
        }
    }

    private static bool IsHeldBack(Approval approval, Caller delegator, DateTimeOffset now) =>
        Decider.Decide(Id, approval, RevokeDelegation(delegator), now).Refusal?.Code == RefusalCode.AlreadyVoted;

    private static bool IsUnreachable(DecisionResult result) => result.After is Approval.Decided { Decision.Cause: Cause.Unreachable };

    private static IEnumerable<RecordedEvent> Returned(DecisionResult result) =>
        result.Events.Where(recorded => recorded is { Actor: null, Event: ApprovalEvent.DelegationRevoked });

    /// <summary>An auditor, so that the approval is visible also to people who are not named in it.</summary>
    private static Caller CallerOf(Principal person) => new(person, [], Roles.Approver | Roles.Auditor);
}
