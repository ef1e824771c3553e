using Approvals.Application.Cluster;
using Approvals.Application.Commands;
using Approvals.Application.Journal;
using Approvals.Application.Lifecycle;
using Approvals.Domain.Principals;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Approvals.Application.PersonalData;

/// <summary>Completes the erasures that waited for a legal hold. It runs on the node that hosts shard 0.</summary>
public sealed class HeldErasureWorker(
    IHeldErasures held, RequestEraser requests, LegalHold hold, IShards shards, Readiness readiness, BackgroundLoop loop,
    TimeProvider time, ILogger<HeldErasureWorker> log)
    : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(10);
    private static readonly Caller Server = new(ServerNames.Retention, [], Roles.Operator);

    /// <summary>A request that cannot be erased does not stop the others, and is tried again in the next round.</summary>
    public async Task EraseDueAsync(CancellationToken cancellationToken)
    {
        foreach (var erasure in await held.ListDueAsync(hold.Minimum, cancellationToken))
        {
            try
            {
                await requests.EraseAsync(erasure.ApprovalId, [erasure.Person], Server, erasure.Reason, cancellationToken);
                await held.RemoveAsync(erasure, cancellationToken);
            }
            catch (JournalException failure)
            {
                log.LogWarning("Approval {Id} could not be erased after its legal hold yet: {Reason}", erasure.ApprovalId, failure.Message);
            }
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await readiness.WhenSchemaPrepared.WaitAsync(stoppingToken);
        await loop.RunAsync(nameof(HeldErasureWorker), RepeatAsync, stoppingToken);
    }

    private async Task RepeatAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await Task.Delay(Interval, time, cancellationToken);
            if (shards.Hosted.Contains((short)0))
                await EraseDueAsync(cancellationToken);
        }
    }
}
