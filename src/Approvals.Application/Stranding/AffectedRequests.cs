using Approvals.Application.People;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Application.Stranding;

/// <summary>
/// Finds the pending requests that a change of an account would affect. It checks no permissions, and throws
/// <see cref="Journal.JournalUnavailableException"/> if the database is unavailable.
/// </summary>
public sealed class AffectedRequests(IApprovalReader approvals, IMembershipReader members, StrandedRequests stranded, MinimumPolicy minimum)
{
    private const int PageSize = 100;
    private const int MaxPages = 5;

    /// <summary>The requests that have the user's approving vote, name the user, or would have too few other voters.</summary>
    public async Task<AffectedRequestList> OfDeactivationAsync(Principal user, CancellationToken cancellationToken)
    {
        var found = await FindAsync(user, losesVote: (_, _) => true, cancellationToken);
        return found with { Items = [.. found.Items.Where(item => item.HasApproved || item.IsReplaceable || item.Shortage is not null)] };
    }

    /// <summary>The requests on which the user could not vote after using a reset link that the operator has seen.</summary>
    public async Task<AffectedRequestList> OfResetAsync(Principal user, Principal issuedBy, CancellationToken cancellationToken)
    {
        var found = await FindAsync(
            user, (approval, voter) => !KnownVoters.CanStillVote(approval, AfterReset(voter, issuedBy)), cancellationToken);
        return found with { Items = [.. found.Items.Where(item => !item.HasApproved)] };
    }

    private static Caller AfterReset(Caller voter, Principal issuedBy) =>
        voter with { Person = voter.Person! with { Account = new AccountOrigin(issuedBy, DateTimeOffset.MaxValue) } };

    private async Task<AffectedRequestList> FindAsync(
        Principal user, Func<Approval, Caller, bool> losesVote, CancellationToken cancellationToken)
    {
        if (!(await members.FindAsync([user], cancellationToken)).TryGetValue(user, out var member))
            return new AffectedRequestList([], IsComplete: true);
        // With the operator or auditor role, the list would contain every pending request.
        var voter = member.ToCaller() with { Roles = Roles.Approver };
        var approved = new List<Approval>();
        var lost = new List<Approval>();
        var filter = new PendingFilter { Sort = PendingSort.Deadline, Limit = PageSize };
        var pages = 0;
        do
        {
            var page = await approvals.PendingAsync(voter, filter, cancellationToken);
            approved.AddRange(page.Items.Where(approval => approval.OwnVoteOf(voter)?.Verdict == Verdict.Approve));
            var needingVotes = page.Items.Where(approval => approval.Ready is null && member.IsIn(group: null));
            lost.AddRange(needingVotes.Where(approval => KnownVoters.CanStillVote(approval, voter) && losesVote(approval, voter)));
            filter = filter with { After = page.Next };
        }
        while (filter.After is not null && ++pages < MaxPages);

        var shortages = await stranded.FindWithoutAsync(user, lost, cancellationToken);
        var items = lost.Select(approval =>
            new AffectedRequest(approval, IsReplaceable(approval, voter), shortages.GetValueOrDefault(approval.Id)));
        var votes = approved.Select(approval => new AffectedRequest(approval, IsReplaceable: false, Shortage: null, HasApproved: true));
        return new AffectedRequestList([.. votes, .. items], IsComplete: filter.After is null);
    }

    private bool IsReplaceable(Approval approval, Caller voter) =>
        IsNamed(approval, voter) && !minimum.RestrictOverrides(approval).Request.ForbidsOverride;

    private static bool IsNamed(Approval approval, Caller voter) =>
        VotingRight.Of(approval, voter) is var right && (right.Received.Count > 0 || right.Own.Any(principal => principal.IsUser));
}
