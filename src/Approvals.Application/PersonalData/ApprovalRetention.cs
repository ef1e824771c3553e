using Approvals.Application.Cluster;
using Approvals.Application.Commands;
using Approvals.Application.Journal;
using Approvals.Application.Lifecycle;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Approvals.Application.PersonalData;

/// <summary>
/// Erases decided approvals that are older than <c>Retention:Approvals</c> allows, with the command that operators use. It runs on the node
/// that hosts shard 0. If two nodes both host it for a moment, each approval is still erased once, because the second command finds it
/// erased.
/// </summary>
public sealed class ApprovalRetention(
    IExpiredApprovals expired, ApprovalCommandService approvals, IShards shards, RetentionOptions options, Readiness readiness,
    BackgroundLoop loop, TimeProvider time, ILogger<ApprovalRetention> log)
    : BackgroundService
{
    /// <summary>The actor of these erasures in the journal.</summary>
    public static readonly Principal Actor = ServerNames.Retention;

    private static readonly TimeSpan Interval = TimeSpan.FromHours(1);

    /// <summary>The pause after each batch that had something to erase. It leaves the disks to the commits of approvals.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private readonly List<Sweep> sweeps = [.. options.Approvals.Select(rule => new Sweep(rule))];

    private bool HostsFirstShard => shards.Hosted.Contains((short)0);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (sweeps.Count == 0)
            return;
        await readiness.WhenSchemaPrepared.WaitAsync(stoppingToken);
        await readiness.WhenWarm.WaitAsync(stoppingToken);
        await loop.RunAsync(nameof(ApprovalRetention), RepeatAsync, stoppingToken);
    }

    /// <summary>Erases everything that is too old at this moment.</summary>
    public async Task EraseAsync(CancellationToken cancellationToken)
    {
        if (!HostsFirstShard)
            return;
        foreach (var sweep in sweeps)
            sweep.Failed = await EraseAllAsync(sweep, sweep.Failed, cancellationToken);

        // The rules take turns, so that a backlog of automatic approvals does not delay the erasure of other requests.
        var hasMore = true;
        while (hasMore && HostsFirstShard)
        {
            hasMore = false;
            foreach (var sweep in sweeps)
                hasMore |= await EraseNextBatchAsync(sweep, cancellationToken);
        }

        foreach (var sweep in sweeps)
            Report(sweep);
    }

    private async Task RepeatAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await EraseAsync(cancellationToken);
            // A node does not know at once that shard 0 has moved to it.
            await Task.Delay(HostsFirstShard ? Interval : TimeSpan.FromMinutes(1), time, cancellationToken);
        }
    }

    /// <returns>False if no approval was left to examine.</returns>
    private async Task<bool> EraseNextBatchAsync(Sweep sweep, CancellationToken cancellationToken)
    {
        var after = sweep.Examined;
        if (sweep.Failed.Count == 0)
            after = await expired.LoadProgressAsync(sweep.Rule, cancellationToken);
        var batch = await expired.FindAsync(sweep.Rule, after, cancellationToken);
        if (batch.Next is null)
            return false;

        sweep.Failed.AddRange(await EraseAllAsync(sweep, batch.Ids, cancellationToken));
        sweep.Examined = batch.Next;
        // The saved position never passes a failure, so that the approval is found again after a restart.
        if (sweep.Failed.Count == 0)
            await expired.SaveProgressAsync(sweep.Rule, batch.Next, cancellationToken);
        if (batch.Ids.Count > 0)
            await Task.Delay(Pause, time, cancellationToken);
        return true;
    }

    /// <returns>The approvals that could not be erased.</returns>
    private async Task<List<Guid>> EraseAllAsync(Sweep sweep, IReadOnlyList<Guid> ids, CancellationToken cancellationToken)
    {
        var reason = $"retention: older than Retention:Approvals:{sweep.Rule.Ending} allows";
        var command = new ApprovalCommand.Erase(new Caller(Actor, [], Roles.Operator), reason);
        var failed = new List<Guid>();
        foreach (var id in ids)
        {
            if (await TryEraseAsync(id, command, cancellationToken))
                sweep.Erased++;
            else
                failed.Add(id);
        }

        return failed;
    }

    /// <summary>One approval that cannot be erased, for example because its state cannot be read, must not stop the others.</summary>
    private async Task<bool> TryEraseAsync(Guid id, ApprovalCommand.Erase command, CancellationToken cancellationToken)
    {
        try
        {
            var result = await approvals.EraseExpiredAsync(id, command, cancellationToken);
            if (result.Refusal is null)
                return true;
            log.LogWarning("Retention could not erase approval {Id}: {Reason}", id, result.Refusal.Detail);
        }
        catch (JournalException fault)
        {
            log.LogWarning("Retention could not erase approval {Id} yet: {Reason}", id, fault.Message);
        }

        return false;
    }

    private void Report(Sweep sweep)
    {
        if (sweep.Erased == 0)
            return;
        log.LogInformation(
            "Retention erased {Count} approvals older than {Age} (Retention:Approvals:{Ending})",
            sweep.Erased, sweep.Rule.Age, sweep.Rule.Ending);
        sweep.Erased = 0;
    }

    /// <summary>This node's work on one rule.</summary>
    private sealed class Sweep(ApprovalRetentionRule rule)
    {
        public ApprovalRetentionRule Rule => rule;

        /// <summary>The approvals to retry in the next round.</summary>
        public List<Guid> Failed { get; set; } = [];

        /// <summary>The position to continue from while a failure holds back the saved position.</summary>
        public PageKey? Examined { get; set; }

        /// <summary>The number of erasures since the last report in the log.</summary>
        public int Erased { get; set; }
    }
}
