using Approvals.Application.Reading;
using Approvals.Application.Timers;
using Approvals.Domain.OutOfOffice;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;

namespace Approvals.Application.OutOfOffice;

/// <summary>Moves pending requests when a user starts an absence, returns or chooses another delegate.</summary>
public sealed class AbsenceChanges(IApprovalReader reader, AbsentVoters absent, DatabaseClock clock)
{
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    public async Task ApplyAsync(Caller user, OutOfOfficePeriod? before, OutOfOfficePeriod? after, CancellationToken cancellationToken)
    {
        var to = after?.DelegateAt(clock.Now);
        // An absence that is overwritten just after its end may still have delegations.
        var hasEnded = before != after && before?.To <= clock.Now;
        if (before?.DelegateAt(clock.Now) == to && !hasEnded)
            return;
        var absence = new Absence(user with { Roles = Roles.Approver }, to) { Replaced = before };
        await foreach (var approval in InboxScan.ReadAsync(reader, user, cancellationToken))
        {
            var current = await absent.EndOutdatedAsync(approval, absence, cancellationToken);
            await absent.DelegateAsync(current, clock.Now, renewed: user, cancellationToken);
        }
    }
}
