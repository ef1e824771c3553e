using System.Runtime.InteropServices;
using Approvals.Client.Contracts;

namespace Approvals.Client.Starting;

/// <summary>Runs an action whose approval has started, and reports its result after it has stopped.</summary>
internal static class ApprovedAction
{
    /// <summary>Unless other runs wait for it, a result is not worth holding up a finished action for longer.</summary>
    public static readonly TimeSpan LongestReport = TimeSpan.FromSeconds(30);

    /// <summary>How long a call may continue after a cancellation. A process is usually killed soon after it is told to stop.</summary>
    public static readonly TimeSpan CancellationGrace = TimeSpan.FromSeconds(5);

    /// <param name="send">Sends the result. Its failure never replaces the outcome of the action.</param>
    /// <param name="warn">Receives a line if the result could not be reported.</param>
    public static async Task<T> RunAsync<T>(
        Approval started,
        Func<Approval, CancellationToken, Task<T>> action,
        Func<ResultReport, CancellationToken, Task> send,
        Action<string> warn,
        CancellationToken cancellationToken)
    {
        EnclosingApprovals.Enter(started.Id);
        var result = new ResultReport(ResultOutcome.Succeeded);
        try
        {
            cancellationToken.ThrowIfCancellationRequested();
            return await action(started, cancellationToken).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            result = new ResultReport(ResultOutcome.Failed, Message: Describe(failure, cancellationToken));
            throw;
        }
        finally
        {
            await ReportAsync().ConfigureAwait(false);
        }

        async Task ReportAsync()
        {
            using var timeout = new CancellationTokenSource(started.Concurrency is null ? LongestReport : StartLoop.LongestReportOfHolder);
            using var hurry = cancellationToken.Register(() => timeout.CancelAfter(CancellationGrace));
            try
            {
                await send(result, timeout.Token).ConfigureAwait(false);
            }
            catch (Exception failure)
            {
                warn($"The result for approval {started.Id} could not be reported: {failure.Message}");
            }
        }
    }

    /// <summary>For a program without a stopping token. SIGTERM or Ctrl-C cancels the action, and takes effect after its report.</summary>
    public static async Task<T> RunUntilSignalAsync<T>(
        Approval started,
        Func<Approval, CancellationToken, Task<T>> action,
        Func<ResultReport, CancellationToken, Task> send,
        Action<string> warn)
    {
        using var stop = new CancellationTokenSource();
        await using var termination = new TerminationHandler(Cancel, [PosixSignal.SIGTERM, PosixSignal.SIGINT]).ConfigureAwait(false);
        return await RunAsync(started, action, send, warn, stop.Token).ConfigureAwait(false);

        bool Cancel()
        {
            // The action must continue on another thread, because this one waits for it.
            _ = stop.CancelAsync();
            return true;
        }
    }

    /// <summary>Adapts an action that returns nothing.</summary>
    public static Func<Approval, CancellationToken, Task<bool>> WithValue(Func<Approval, CancellationToken, Task> action)
    {
        ArgumentNullException.ThrowIfNull(action);
        return async (approval, cancellationToken) =>
        {
            await action(approval, cancellationToken).ConfigureAwait(false);
            return true;
        };
    }

    /// <summary>Names only the type, because the message of an exception can contain secrets.</summary>
    private static string Describe(Exception failure, CancellationToken cancellationToken) =>
        failure is OperationCanceledException && cancellationToken.IsCancellationRequested
            ? "The action was cancelled."
            : $"The action threw {failure.GetType().Name}.";
}
