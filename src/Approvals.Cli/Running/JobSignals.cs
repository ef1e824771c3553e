using System.Runtime.InteropServices;

namespace Approvals.Cli.Running;

/// <summary>Gives the jobs of a workflow the signal that stops the CLI, unless their process group has received it too.</summary>
internal sealed class JobSignals : IDisposable
{
    private readonly GroupSignalDetector detector = new();
    private readonly Lazy<Task<int?>> signal;

    public JobSignals(SignalRouter router) => signal = new(() => ChooseAsync(router.StopSignal ?? PosixSignal.SIGTERM));

    /// <returns>Null if the jobs have already received the signal.</returns>
    public Task<int?> ChooseAsync() => signal.Value;

    public void Dispose() => detector.Dispose();

    private async Task<int?> ChooseAsync(PosixSignal received)
    {
        await Task.Delay(Signals.SettlingTime, CancellationToken.None);
        var number = Signals.NumberOf(received);
        return await detector.TakeSignalAsync(CancellationToken.None) == number ? null : number;
    }
}
