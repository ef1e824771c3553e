using Approvals.Application.Access;
using Approvals.Application.Changes;
using Approvals.Application.Cluster;
using Approvals.Application.OutOfOffice;
using Approvals.Application.People;
using Approvals.Application.Timers;

namespace Approvals.Application.Preferences;

/// <summary>
/// Gives unused votes back to users whose absence has reached its end date. It runs on the node that hosts shard 0. Its first run covers
/// the absences that ended while the server was down.
/// </summary>
public sealed class ReturnReconciler(
    AbsenceChanges changes, AccessCache cache, IPreferenceReader preferences, IMembershipReader members, IShards shards,
    DatabaseClock clock) : IReconciler
{
    /// <summary>An absence can be committed just after its end.</summary>
    private static readonly TimeSpan Overlap = TimeSpan.FromMinutes(1);

    private DateTimeOffset checkedAt = DateTimeOffset.UnixEpoch;

    /// <summary>The cache omits ended absences when it replaces the rules, so new rules need a check too.</summary>
    private OutOfOfficeRules? checkedRules;

    public string Name => "returns";

    public TimeSpan Interval => TimeSpan.FromSeconds(1);

    public async Task ReconcileAsync(CancellationToken cancellationToken)
    {
        if (!clock.IsKnown || !shards.Hosted.Contains((short)0))
            return;
        var now = clock.Now;
        var rules = cache.GetOutOfOffice();
        if (ReferenceEquals(rules, checkedRules) && !rules.Periods.Values.Any(period => checkedAt < period.To && period.To <= now))
            return;
        var ended = await preferences.FindEndedAbsencesAsync(checkedAt - Overlap, now, cancellationToken);
        if (ended.Count > 0)
        {
            foreach (var (name, member) in await members.FindAsync(ended.Keys, cancellationToken))
                await changes.ApplyAsync(member.ToCaller(), ended[name], after: null, cancellationToken);
        }

        checkedAt = now;
        checkedRules = rules;
    }
}
