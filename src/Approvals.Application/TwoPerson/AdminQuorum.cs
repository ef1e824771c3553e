using Approvals.Application.People;
using Approvals.Application.Preferences;
using Approvals.Domain.Principals;

namespace Approvals.Application.TwoPerson;

/// <summary>Finds out whether enough admin approvers are available to approve changes.</summary>
public sealed class AdminQuorum(TwoPersonOptions options, IMembershipReader members, IPreferenceStore preferences, TimeProvider time)
{
    private const int PageSize = 100;

    /// <summary>The admin approvers who can sign in and are not out of office. It stops reading once there are more than enough.</summary>
    /// <param name="without">A user who counts as deactivated.</param>
    public async Task<IReadOnlyList<Member>> FindAvailableAsync(Principal? without, CancellationToken cancellationToken)
    {
        var available = new List<Member>();
        await AddAsync((await members.FindAsync(options.Approvers, cancellationToken)).Values);
        foreach (var group in options.Approvers.Where(approver => approver.Kind == PrincipalKind.Group))
        {
            Principal? after = null;
            while (!HasEnough() && await members.ListMembersAsync(group, after, PageSize, cancellationToken) is [.., var last] page)
            {
                await AddAsync(page);
                after = last.Name;
            }
        }

        return available;

        bool HasEnough() => available.Count > options.MinApprovers + 1;

        async Task AddAsync(IEnumerable<Member> candidates)
        {
            foreach (var member in candidates.TakeWhile(_ => !HasEnough()))
            {
                var isListed = available.Exists(other => other.Names.Intersect(member.Names).Any());
                if (!isListed && !member.IsInvited && !member.Names.Contains(without) && !await IsAwayAsync(member, cancellationToken))
                    available.Add(member);
            }
        }
    }

    /// <summary>True if too few other admin approvers are available to approve this caller's changes.</summary>
    /// <param name="without">A user who counts as deactivated.</param>
    public async Task<bool> IsLockedOutAsync(Caller proposer, Principal? without, CancellationToken cancellationToken) =>
        options.IsEnabled
        && (await FindAvailableAsync(without, cancellationToken)).Count(member => !proposer.Is(member.Name))
            < options.ApprovalsFor(proposer);

    /// <summary>True if the caller's changes can be approved now, but could not be without this user.</summary>
    public async Task<bool> DependsOnAsync(Caller proposer, Principal user, CancellationToken cancellationToken) =>
        await IsLockedOutAsync(proposer, user, cancellationToken)
        && (await FindAvailableAsync(without: null, cancellationToken)).Any(member => member.Names.Contains(user));

    /// <summary>An administration request cannot be delegated, so nobody stands in for an approver who is away.</summary>
    private async Task<bool> IsAwayAsync(Member member, CancellationToken cancellationToken) =>
        (await preferences.FindAsync(member.ToCaller(), cancellationToken)).OutOfOffice?.DelegateAt(time.GetUtcNow()) is not null;
}
