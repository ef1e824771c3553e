using Approvals.Application.Commands;
using Approvals.Application.Lifecycle;
using Approvals.Application.PersonalData;
using Approvals.Application.Reading;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Microsoft.Extensions.Hosting;

namespace Approvals.Application.TwoPerson;

/// <summary>
/// Erases the request for an erasure once its approval has lapsed, because the request names what was erased. Every node does this, and
/// a second erasure changes nothing.
/// </summary>
public sealed class AdminErasureCleanup(
    IAdminRequestStore store, IApprovalReader reader, ApprovalCommandService commands, DatabaseClock clock,
    Readiness readiness, BackgroundLoop loop, TimeProvider time)
    : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(10);

    public async Task EraseLapsedAsync(CancellationToken cancellationToken)
    {
        var caller = new Caller(ApprovalRetention.Actor, [], Roles.Operator);
        foreach (var id in await store.ListErasuresAsync(cancellationToken))
        {
            if (await reader.FindAsync(id, cancellationToken) is not Approval.Decided request
                || clock.StatusOf(request) == EffectiveStatus.Approved)
                continue;
            if (clock.HasLapsed(request))
            {
                var command = new ApprovalCommand.Erase(caller, "The approval for this erasure is no longer valid.");
                if ((await commands.EraseExpiredAsync(id, command, cancellationToken)).Refusal is { } refusal)
                    throw new InvalidOperationException($"Approval {id} was not erased: {refusal.Detail}");
            }

            await store.FinishErasureAsync(id, cancellationToken);
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await readiness.WhenSchemaPrepared.WaitAsync(stoppingToken);
        await loop.RunAsync(nameof(AdminErasureCleanup), RepeatAsync, stoppingToken);
    }

    private async Task RepeatAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await Task.Delay(Interval, time, cancellationToken);
            await EraseLapsedAsync(cancellationToken);
        }
    }
}
