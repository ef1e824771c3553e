using Approvals.Client;
using Approvals.Client.Contracts;
using Approvals.Client.Starting;

namespace Approvals.Agents.Requests;

/// <summary>Runs the client's start loop for one approved call, for as long as the call's wait strategy allows.</summary>
internal sealed class CallStart(IApprovalApi api, IGatedCall call, Approval approved, TimeProvider time) : IStartWatch
{
    private readonly string runKey = StartLoop.NewRunKey();
    private Hold? announced = approved.Hold;

    /// <exception cref="ApprovalsException">The call must not run.</exception>
    public Task<Approval> RunAsync(CancellationToken cancellationToken)
    {
        var options = new ApprovalsClientOptions { Time = time, MaxDelay = TimeSpan.FromSeconds(1) };
        var wait = new StartWait(approved.Id, this, options, report: null);
        return StartLoop.RunAsync(() => AttemptAsync(cancellationToken), wait, call.WaitStrategy.TimeLeft(time), time, cancellationToken);
    }

    public async Task WaitAsync(Guid id, Action<string?> onHold, CancellationToken cancellationToken)
    {
        try
        {
            var limit = call.WaitStrategy.TimeLeft(time) ?? WaitStrategy.LongestPoll;
            await api.WaitAsync(id, limit, cancellationToken).ConfigureAwait(false);
        }
        catch (ApprovalsException obstacle) when (StartLoop.IsTemporary(obstacle))
        {
            // The next attempt meets the same obstacle.
        }
    }

    public Task<Approval> ReadAsync(Guid id, CancellationToken cancellationToken) => api.GetAsync(id, cancellationToken);

    /// <summary>Starts the call, or checks an approval that the call replays.</summary>
    private async Task<Approval> AttemptAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (call.ShouldCollect(approved))
                return await api.StartAsync(approved.Id, runKey, cancellationToken).ConfigureAwait(false);
            return ApprovalCheck.Require(await api.GetAsync(approved.Id, cancellationToken).ConfigureAwait(false));
        }
        catch (ApprovalsException obstacle) when (WillWaitFor(obstacle) && obstacle.Problem?.Approval is { } held && held.Hold != announced)
        {
            announced = held.Hold;
            await call.OnPendingAsync(held).ConfigureAwait(false);
            throw;
        }
    }

    private bool WillWaitFor(ApprovalsException obstacle) =>
        StartLoop.IsTemporary(obstacle) && call.WaitStrategy.TimeLeft(time) != TimeSpan.Zero;
}
