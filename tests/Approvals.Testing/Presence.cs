using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Silence;

namespace Approvals.Testing;

/// <summary>Creates the evidence for a timeout that nothing has disturbed.</summary>
public static class Presence
{
    /// <summary>Everyone whom the request names is present, each group has enough members, and the server has had no outage.</summary>
    public static SilenceEvidence Of(Approval approval)
    {
        var names = Eligibility.Named(approval).Union(approval.Delegations.Select(delegation => delegation.To)).ToList();
        var groups = names.FindAll(name => name.Kind == PrincipalKind.Group);
        var named = names.Except(groups).Select(name => new Caller(name, [], Roles.Approver));
        var members = Enumerable.Range(0, SilenceRule.MostApprovals(approval.Request))
            .Select(number => new Caller(Principal.User($"member-{number}"), groups, Roles.Approver));
        return new SilenceEvidence { AvailableSince = approval.CreatedAt, People = [.. named, .. members] };
    }

    /// <returns>Null unless a decision at this time needs evidence.</returns>
    public static SilenceEvidence? IfDue(Approval? approval, DateTimeOffset now) => SilenceRule.IsDue(approval, now) ? Of(approval!) : null;
}
