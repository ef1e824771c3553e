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
/// Erases decided approvals that are older than <c>Retention:Approvals</c> allows, with the command that operators use. It runs on the node that hosts
/// shard 0. If two nodes both host it for a moment, each approval is still erased once, because the second command finds it erased.
/// </summary>
public sealed class ApprovalRetention(
    IExpiredApprovals expired, ApprovalCommandService approvals, IShards shards, RetentionOptions options, Readiness readiness, BackgroundLoop loop, TimeProvider time,
    ILogger<ApprovalRetention> log)
    : BackgroundService
{
    /// <summary>The actor of these erasures in the journal.</summary>
    public static readonly Principal Actor = ServerNames.Retention;

    private static readonly TimeSpan Interval = TimeSpan.FromHours(1);

    /// <summary>The pause after each batch that had something to erase. It leaves the disks to the commits of approvals.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>Up to here all approvals of an ending are erased, so only the first round after a start examines every decided approval.</summary>
    private readonly Dictionary<DecidedAs, PageKey> finished = [];

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (options.Approvals.Count == 0)
            return;
        await readiness.WhenSchemaPrepared.WaitAsync(stoppingToken);
        await readiness.WhenWarm.WaitAsync(stoppingToken);
        await loop.RunAsync(nameof(ApprovalRetention), RepeatAsync, stoppingToken);
    }

    /// <summary>Erases everything that is too old at this moment.</summary>
    public async Task EraseAsync(CancellationToken cancellationToken)
    {
        foreach (var rule in options.Approvals)
            await EraseAsync(rule, cancellationToken);
    }

    private async Task RepeatAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await EraseAsync(cancellationToken);
            // A node does not know at once that shard 0 has moved to it.
            await Task.Delay(shards.Hosted.Contains((short)0) ? Interval : TimeSpan.FromMinutes(1), time, cancellationToken);
        }
    }

    private async Task EraseAsync(ApprovalRetentionRule rule, CancellationToken cancellationToken)
    {
        var (after, count, isComplete) = (finished.GetValueOrDefault(rule.Ending), 0, true);
        var command = new ApprovalCommand.Erase(new Caller(Actor, [], Roles.Operator), $"retention: older than Retention:Approvals:{rule.Ending} allows");
        while (shards.Hosted.Contains((short)0) && await expired.FindAsync(rule, after, cancellationToken) is { Next: { } next } batch)
        {
            foreach (var id in batch.Ids)
            {
                if (await TryEraseAsync(id, command, cancellationToken))
                    count++;
                else
                    isComplete = false;
            }

            after = next;
            // What could not be erased is tried again in the next round.
            if (isComplete)
                finished[rule.Ending] = next;
            // None where everything was erased long ago, because with millions of approvals the first round would last longer than many nodes run.
            if (batch.Ids.Count > 0)
                await Task.Delay(Pause, time, cancellationToken);
        }

        if (count > 0)
            log.LogInformation("Retention erased {Count} approvals older than {Age} (Retention:Approvals:{Ending})", count, rule.Age, rule.Ending);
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
}
