using System.Runtime.InteropServices;
using Approvals.Client.Contracts;

namespace Approvals.Client.Gating;

/// <summary>Runs the gate for the calls of <see cref="ApprovalsClient"/>, each with its options.</summary>
internal sealed class LibraryGates(HttpGateServer http)
{
    private static readonly GateOptions Asking = new()
    {
        AsksAgainAfterWithdrawal = true,
        AsksAgainAfterUse = true,
        ParentRuns = ParentRuns.Inherited,
    };

    private readonly HttpGateServer server = http with { ForecastsWaits = true };
    private readonly GateKeys keys = new();

    public async Task<Approval> AskAsync(CreateApproval request, string? resumeKey, CancellationToken cancellationToken)
    {
        var call = new LibraryCall(server, Asking) { Request = request, Key = resumeKey ?? GateCaller.NewRunKey() };
        var started = await PassAsync(call, id: null, cancellationToken).ConfigureAwait(false);
        keys.Add(started.Id, call.RunKey);
        return started;
    }

    public Task<Approval> StartAsync(Guid id, string? runKey, bool reportsResult, CancellationToken cancellationToken)
    {
        var options = new GateOptions
        {
            PromisesResult = reportsResult,
            IsRunResumable = runKey is not null,
            ParentRuns = ParentRuns.Inherited,
        };
        return keys.UseAsync(
            id, runKey, key => PassAsync(new LibraryCall(server, options) { Id = id, RunKey = key }, id, cancellationToken));
    }

    public async Task<T> RunAsync<T>(
        CreateApproval request, Func<Approval, CancellationToken, Task<T>> action, string? resumeKey, CancellationToken cancellationToken)
    {
        T value = default!;
        var runKey = GateCaller.NewRunKey();
        var options = Asking with { PromisesResult = true, Acts = true, WithdrawsOnCancellation = resumeKey is null };
        var call = new LibraryCall(server, options)
        {
            Request = request,
            Key = resumeKey ?? GateCaller.NewRunKey(),
            RunKey = runKey,
            Action = ActAsync,
        };
        var hasOwnToken = cancellationToken.CanBeCanceled || OperatingSystem.IsBrowser();
        await (hasOwnToken ? PassAsync(call, id: null, cancellationToken) : PassUntilSignalAsync(call)).ConfigureAwait(false);
        return value;

        async Task<object?> ActAsync(Approval started, CancellationToken stop)
        {
            keys.Add(started.Id, runKey);
            value = await action(started, stop).ConfigureAwait(false);
            return value;
        }
    }

    /// <summary>For a program without a stopping token. SIGTERM or Ctrl-C cancels the gate, and takes effect after it.</summary>
    private async Task PassUntilSignalAsync(LibraryCall call)
    {
        using var stop = new CancellationTokenSource();
        await using var termination = new TerminationHandler(Cancel, [PosixSignal.SIGTERM, PosixSignal.SIGINT]).ConfigureAwait(false);
        await PassAsync(call, id: null, stop.Token).ConfigureAwait(false);

        bool Cancel()
        {
            // The gate must continue on another thread, because this one waits for it.
            _ = stop.CancelAsync();
            return true;
        }
    }

    private async Task<Approval> PassAsync(LibraryCall call, Guid? id, CancellationToken cancellationToken)
    {
        var end = await new Gate(server, call, server.Pacing.Time).RunAsync(id, cancellationToken).ConfigureAwait(false);
        // Callers recognize their own cancellation by its token.
        if (end is { Failure: OperationCanceledException, HasActed: false })
            cancellationToken.ThrowIfCancellationRequested();
        return end.Approval();
    }
}
