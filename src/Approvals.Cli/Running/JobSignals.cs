using System.Runtime.InteropServices;

namespace Approvals.Cli.Running;

/// <summary>Gives the jobs of a workflow the signal that stops the CLI, unless their process group has received it too.</summary>
internal sealed class JobSignals : IDisposable
{
    private static readonly TimeSpan LongestHandling = TimeSpan.FromSeconds(10);

    private readonly GroupSignalDetector detector = new();
    private readonly SemaphoreSlim probing = new(1);
    private readonly Lazy<Task<int?>> signal;
    private int? groupSignal;

    public JobSignals(SignalRouter router) => signal = new(() => ChooseAsync(router.StopSignal ?? PosixSignal.SIGTERM));

    /// <returns>Null if the jobs have already received the signal.</returns>
    public Task<int?> ChooseAsync() => signal.Value;

    /// <summary>A job can end by a signal to the group before the CLI has handled the same signal. This waits for the handler.</summary>
    /// <exception cref="OperationCanceledException">The signal has stopped the run.</exception>
    public async Task SettleAsync(CancellationToken cancellationToken)
    {
        if (await GroupSignalAsync() is not null)
            await Task.Delay(LongestHandling, cancellationToken);
    }

    public void Dispose()
    {
        detector.Dispose();
        probing.Dispose();
    }

    private async Task<int?> GroupSignalAsync()
    {
        await probing.WaitAsync(CancellationToken.None);
        try
        {
            return groupSignal ??= await detector.TakeSignalAsync(CancellationToken.None);
        }
        finally
        {
            probing.Release();
        }
    }

    private async Task<int?> ChooseAsync(PosixSignal received)
    {
        await Task.Delay(Signals.SettlingTime, CancellationToken.None);
        var number = Signals.NumberOf(received);
        return await GroupSignalAsync() == number ? null : number;
    }
}
