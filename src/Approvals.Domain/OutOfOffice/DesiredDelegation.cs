using Approvals.Domain.Notifications;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Domain.OutOfOffice;

/// <summary>Decides who should hold an absent user's vote. Every out-of-office delegation and revocation follows from it.</summary>
public static class DesiredDelegation
{
    /// <summary>The delegate who should hold the user's vote, or null if the user should hold it.</summary>
    public static Principal? Of(Approval approval, Absence absence)
    {
        if (approval.OwnDelegationFrom(absence.Voter) is { } actual)
            return IsOutdated(actual, absence) ? null : actual.To;
        if (!CanDelegate(approval, absence))
            return null;
        var isNeeded = IsAskedByName(approval, absence.Voter) || HasTooFewPresent(approval, absence);
        return isNeeded ? absence.Delegate : null;
    }

    /// <summary>True if <see cref="Of"/> needs <see cref="Absence.Present"/>, which takes several queries to read.</summary>
    public static bool DependsOnPresentVoters(Approval approval, Absence absence) =>
        CanDelegate(approval, absence) && !IsAskedByName(approval, absence.Voter);

    /// <summary>The request without its later stages and escalation levels, whose voters cannot help yet.</summary>
    public static Approval UpToOpenStage(Approval approval)
    {
        var request = approval.Request with
        {
            Stages = [.. approval.Request.Stages.Take(approval.Stage + 1)],
            Escalation = [.. approval.Request.Escalation.Take(approval.EscalationLevel)],
        };
        return approval with { Request = request };
    }

    private static bool IsOutdated(Delegation actual, Absence absence)
    {
        if (actual.ReplacedBy is not null)
            return false;
        if (actual.To == absence.Replaced?.DelegateAt(actual.At))
            return true;
        if (absence.PersonOf(actual.To) is { IsActive: false })
            return true;
        var groups = actual.Principals.Where(name => name.Kind == PrincipalKind.Group);
        return absence.HasAllGroups && groups.Except(absence.Voter.Groups).Any();
    }

    private static bool CanDelegate(Approval approval, Absence absence)
    {
        var voter = absence.Voter;
        if (absence.Delegate is null || approval.Ready is not null)
            return false;
        // The delegate command carries only the name, so its own rules cannot detect the reset.
        if (absence.WasJustAsked)
            return !approval.IsExcludedByReset(absence.PersonOf(voter.Self));
        if (VotingRight.Of(approval, voter).Principals.Count == 0 || !AvailableActions.Of(approval, voter, approval.UpdatedAt).CanVote)
            return false;
        // A user who has revoked a delegation during this absence wants to vote in person.
        return !approval.Delegations.Any(ended => ended.RevokedAt >= absence.Since && voter.Is(ended.From, ended.At, ended.FromPerson));
    }

    private static bool IsAskedByName(Approval approval, Caller voter) =>
        (voter.Person?.NamesNow ?? [voter.Self]).Any(name => NotificationRelevance.HasOpenVote(approval, name.Text));

    /// <summary>True if the open stage lacks voters without the absent users, and this user's vote would help.</summary>
    private static bool HasTooFewPresent(Approval approval, Absence absence)
    {
        if (absence.Present is not { } present)
            return false;
        var stage = UpToOpenStage(approval);
        return Missing(present) > Missing(present with { People = [.. present.People, absence.Voter] });

        int Missing(KnownVoters voters) => Reachability.ShortageOf(stage, voters)?.Missing ?? 0;
    }
}
