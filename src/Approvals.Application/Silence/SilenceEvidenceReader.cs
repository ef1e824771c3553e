using Approvals.Application.Access;
using Approvals.Application.Reading;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Silence;

namespace Approvals.Application.Silence;

/// <summary>
/// Reads the input of <see cref="SilenceRule"/>. All methods throw <see cref="Journal.JournalUnavailableException"/> if the database is
/// unavailable.
/// </summary>
public sealed class SilenceEvidenceReader(
    AskedApprovers approvers, ISilenceStore store, IRelatedRequests history, ServerAvailability server,
    AccessCache access, DatabaseClock clock) : ISilenceEvidenceReader, IDisposable
{
    /// <summary>Many deadlines at once must leave database connections for votes.</summary>
    public const int MaxConcurrentDeadlines = 24;

    private readonly SemaphoreSlim deadlines = new(MaxConcurrentDeadlines);

    public async Task<SilenceEvidence> ReadAsync(Approval approval, CancellationToken cancellationToken)
    {
        await deadlines.WaitAsync(cancellationToken);
        try
        {
            return await ReadAsync(approval, isForecast: false, cancellationToken);
        }
        finally
        {
            deadlines.Release();
        }
    }

    /// <summary>What the deadline would do if nothing changed.</summary>
    /// <returns>Null unless the request is pending and its deadline treats silence as consent.</returns>
    public async Task<SilenceOutcome?> ForecastAsync(Approval approval, CancellationToken cancellationToken)
    {
        if (!SilenceRule.AppliesTo(approval))
            return null;
        if (!clock.IsKnown)
            throw new Journal.JournalUnavailableException("The database time is not available yet. Try again shortly.");
        return SilenceRule.Evaluate(approval, await ReadAsync(approval, isForecast: true, cancellationToken), clock.Now);
    }

    public void Dispose() => deadlines.Dispose();

    /// <summary>
    /// The queries run concurrently. On a busy node each answer waits for a thread, so a sequence of queries would delay the deadline.
    /// </summary>
    private Task<SilenceEvidence> ReadAsync(Approval approval, bool isForecast, CancellationToken cancellationToken)
    {
        var period = FinalPeriod.Of(approval, clock.Now);
        var circumstances = ReadCircumstancesAsync(approval, period, isForecast, cancellationToken);
        return approvers.AddToAsync(circumstances, approval, period, cancellationToken);
    }

    private async Task<SilenceEvidence> ReadCircumstancesAsync(
        Approval approval, FinalPeriod period, bool isForecast, CancellationToken cancellationToken)
    {
        var availableSince = server.ReadSinceAsync(cancellationToken);
        var changes = store.ReadChangesAsync(period.Start, cancellationToken);
        var restore = history.FindRestoreAsync(approval, cancellationToken);
        var reachedGroups = approvers.HasUnlistedMembers
            ? store.FindReachedGroupsAsync(approval, withPending: isForecast, cancellationToken)
            : Task.FromResult<IReadOnlyList<Principal>>([]);
        await Task.WhenAll(availableSince, changes, restore, reachedGroups);
        return new SilenceEvidence
        {
            AvailableSince = await availableSince,
            Changes = await changes,
            Absences = access.GetOutOfOffice().Periods,
            MayHaveLostVotes = await restore is not null,
            ReachedGroups = await reachedGroups,
        };
    }
}
