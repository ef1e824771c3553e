using Approvals.Application.Changes;
using Approvals.Application.Lifecycle;
using Approvals.Application.Reading;
using Approvals.Application.Starting;
using Approvals.Domain;
using Approvals.Http.Authentication;

namespace Approvals.Api.Starting;

/// <summary>Waits while another run holds the concurrency group. The wait involves no entity.</summary>
public sealed class RunWait(
    IApprovalReader reader, IChangeFeed feed, StartCheck check, CredentialLifetimes lifetimes, DrainState drain, TimeProvider time)
{
    /// <summary>A repeated result, or a release through another request, frees the group without an event on either request.</summary>
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);

    /// <returns>True to try the start again. False if the time is up, the credential has ended or the node is leaving.</returns>
    public async Task<bool> ForAsync(StartRequest request, Guid running, TimeSpan limit)
    {
        var aborted = request.Context.RequestAborted;
        using var lifetime = lifetimes.Begin(request.Context);
        using var own = feed.Subscribe(request.Id);
        using var other = feed.Subscribe(running);
        using var timeout = new CancellationTokenSource(limit, time);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(aborted, timeout.Token, lifetime.Over, drain.Ending);
        try
        {
            var (ownChange, otherChange) = (own.NextAsync(stop.Token), other.NextAsync(stop.Token));
            while (await IsHeldAsync(request, running, stop.Token))
            {
                await Task.WhenAny(ownChange, otherChange, Task.Delay(CheckInterval, time, stop.Token));
                stop.Token.ThrowIfCancellationRequested();
                ownChange = ownChange.IsCompleted ? own.NextAsync(stop.Token) : ownChange;
                otherChange = otherChange.IsCompleted ? other.NextAsync(stop.Token) : otherChange;
            }

            await lifetime.CheckAsync();
            return !lifetime.HasExpired;
        }
        catch (OperationCanceledException) when (!aborted.IsCancellationRequested)
        {
            return false;
        }
        finally
        {
            await stop.CancelAsync();
        }
    }

    private async Task<bool> IsHeldAsync(StartRequest request, Guid running, CancellationToken cancellationToken) =>
        await reader.FindAsync(request.Id, cancellationToken) is { } approval
        && check.Judge(approval, request.Command).Refusal is { Code: RefusalCode.InProgress } refusal
        && refusal.Running == running;
}
