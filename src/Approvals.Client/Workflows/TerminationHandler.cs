using System.Runtime.InteropServices;

namespace Approvals.Client.Workflows;

/// <summary>
/// Stops a run's commands before SIGTERM terminates the process, for a program that has no way to cancel the run itself. The signal then
/// has its usual effect.
/// </summary>
internal sealed class TerminationHandler : IAsyncDisposable
{
    private static readonly TimeSpan LongestStop = TimeSpan.FromMinutes(1);

    /// <summary>Lets the signal terminate the process before the cancellation can become an unhandled exception.</summary>
    private static readonly TimeSpan ExitDelay = TimeSpan.FromSeconds(2);

    private readonly object gate = new();
    private readonly PosixSignalRegistration? registration;
    private bool hasEnded;
    private bool isTerminating;

    /// <param name="run">Null to handle no signal.</param>
    public TerminationHandler(WorkflowRun? run) =>
        registration = run is null ? null : PosixSignalRegistration.Create(PosixSignal.SIGTERM, _ => Stop(run));

    public async ValueTask DisposeAsync()
    {
        lock (gate)
        {
            hasEnded = true;
            Monitor.PulseAll(gate);
        }

        if (isTerminating)
            await Task.Delay(ExitDelay, CancellationToken.None).ConfigureAwait(false);
        registration?.Dispose();
    }

    /// <summary>The runtime calls this on a dedicated thread, and terminates the process when it returns.</summary>
    private void Stop(WorkflowRun run)
    {
        lock (gate)
        {
            if (hasEnded || !run.TryStopCommands())
                return;
            isTerminating = true;
            Monitor.Wait(gate, LongestStop);
        }
    }
}
