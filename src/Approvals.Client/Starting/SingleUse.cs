using Approvals.Client.Contracts;
using Approvals.Client.Transport;

namespace Approvals.Client.Starting;

/// <summary>Obtains an approval that no other call can use.</summary>
internal sealed class SingleUse(ApprovalsClient client, Exchange exchange, ApprovalsClientOptions options)
{
    /// <summary>With the default delays, these attempts take 30 to 60 seconds: a server can restart, and a wrong URL still fails.</summary>
    private const int CreateAttempts = 12;

    private readonly GateKeys keys = new();

    public Task<Approval> AskAsync(CreateApproval request, string key, CancellationToken cancellationToken) =>
        AskAndStartAsync(
            () => CreateAsync(request, key, cancellationToken),
            (id, runKey) => client.Starts.TryStartAsync(id, runKey, reportsResult: false, cancellationToken),
            cancellationToken);

    /// <summary>Asks with the promise of a result. A cancellation withdraws a request that no later call can resume.</summary>
    public async Task<Approval> AskForRunAsync(CreateApproval request, string? resumeKey, CancellationToken cancellationToken)
    {
        // A create or a start outlasts the cancellation briefly. Only its response shows what has to be withdrawn or reported.
        using var grace = new CancellationTokenSource();
        using var cancellation = cancellationToken.Register(() => grace.CancelAfter(ApprovedAction.CancellationGrace));
        var key = resumeKey ?? Guid.NewGuid().ToString("N");
        Approval? asked = null;
        try
        {
            return await AskAndStartAsync(CreateAndKeepAsync, TryStartAsync, cancellationToken).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (resumeKey is null && asked is { Status: ApprovalStatus.Pending })
        {
            await TryWithdrawAsync(asked.Id, grace.Token).ConfigureAwait(false);
            throw;
        }

        async Task<Approval> CreateAndKeepAsync()
        {
            cancellationToken.ThrowIfCancellationRequested();
            return asked = await CreateAsync(request, key, resumeKey is null ? grace.Token : cancellationToken).ConfigureAwait(false);
        }

        Task<Approval> TryStartAsync(Guid id, string runKey)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return client.Starts.TryStartAsync(id, runKey, reportsResult: true, grace.Token);
        }
    }

    public Task<Approval> StartAsync(Guid id, string? runKey, bool reportsResult, CancellationToken cancellationToken)
    {
        return keys.UseAsync(id, runKey, key => WaitAndStartAsync(id, () => AttemptAsync(key), cancellationToken));

        async Task<Approval> AttemptAsync(string key)
        {
            await client.Starts.EnsureNoWaitAsync(id, isNewRun: runKey is null, cancellationToken).ConfigureAwait(false);
            return await client.Starts.TryStartAsync(id, key, reportsResult, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <param name="tryStart">Sends one start for an approval and a run key.</param>
    private async Task<Approval> AskAndStartAsync(
        Func<Task<Approval>> create, Func<Guid, string, Task<Approval>> tryStart, CancellationToken cancellationToken)
    {
        var runKey = StartLoop.NewRunKey();
        while (true)
        {
            var asked = await create().ConfigureAwait(false);
            if (asked.IsWaiting)
                await WaitAsync(asked, cancellationToken).ConfigureAwait(false);
            try
            {
                var started = await WaitAndStartAsync(asked.Id, () => AttemptAsync(asked), cancellationToken).ConfigureAwait(false);
                keys.Add(started.Id, runKey);
                return started;
            }
            catch (ApprovalsException used) when (used.Code == ErrorCodes.AlreadyCollected)
            {
                // Another call with the same key has started first, so the key asks again.
            }
        }

        async Task<Approval> AttemptAsync(Approval asked)
        {
            // The wait for the decision has also waited for a freeze, so only another run can remain.
            if (asked.Concurrency is not null)
                await client.Starts.EnsureNoWaitAsync(asked.Id, isNewRun: true, cancellationToken).ConfigureAwait(false);
            return await tryStart(asked.Id, runKey).ConfigureAwait(false);
        }
    }

    private async Task TryWithdrawAsync(Guid id, CancellationToken cancellationToken)
    {
        try
        {
            await client.WithdrawAsync(id, WithdrawalReasons.RunCancelled, cancellationToken).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is ApprovalsException or OperationCanceledException)
        {
            // Either the request is already decided, or the server is unavailable and the request ends at its deadline.
        }
    }

    private async Task<Approval> WaitAndStartAsync(Guid id, Func<Task<Approval>> attempt, CancellationToken cancellationToken)
    {
        var reporter = new WaitReporter(options, id);
        var started = await client.Starts.RunAsync(id, attempt, reporter.Report, limit: null, cancellationToken).ConfigureAwait(false);
        options.Logger?.Started(id);
        return started;
    }

    private async Task<Approval> CreateAsync(CreateApproval request, string key, CancellationToken cancellationToken)
    {
        var repeater = new Repeater(exchange, options with { MaxAttempts = Math.Max(options.MaxAttempts, CreateAttempts) })
        {
            OnFirstRetry = failure => options.OnWait?.Invoke(StartWait.OutageLine(failure)),
        };
        try
        {
            var found = await SendAsync().ConfigureAwait(false);
            // In a concurrency group, a new request could replace a newer run.
            if (found is not { Status: ApprovalStatus.Rejected, Decision.Cause: DecisionCauses.Timeout, Concurrency: null })
                return found;
            // A timeout is nobody's answer, so a restart asks again. Collecting it releases the key.
            await client.CollectAsync(found.Id, $"{found.Id:D}", cancellationToken).ConfigureAwait(false);
        }
        catch (ApprovalsException late) when (late.Code == ErrorCodes.Expired)
        {
            // The refusal has released the key.
        }

        return await SendAsync().ConfigureAwait(false);

        Task<Approval> SendAsync() =>
            repeater.SendAsync(ApprovalsClient.CreateUntilCollectedCall(request, key), ClientJson.Default.Approval, cancellationToken);
    }

    private async Task WaitAsync(Approval asked, CancellationToken cancellationToken)
    {
        var reporter = new WaitReporter(options, asked.Id);
        reporter.ReportRequest(asked, new Uri(client.PageOf(asked.Id)));
        try
        {
            await client.WaitAndReportAsync(asked, reporter.Report, cancellationToken).ConfigureAwait(false);
        }
        catch (ApprovalsException lapsed) when (lapsed.Code == ErrorCodes.Expired)
        {
            // The wait has one code for every lapse. The start reports the exact reason.
        }
    }
}
