using Approvals.Client.Transport;

namespace Approvals.Client.Starting;

/// <summary>The waits between the attempts to start one action. They use the client's shared wait, and report each cause once.</summary>
internal sealed class StartWait(Guid id, IStartWatch watch, ApprovalsClientOptions options, Action<string>? report)
{
    private static readonly TimeSpan RunCheckInterval = TimeSpan.FromSeconds(1);

    private readonly Backoff backoff = new(options);
    private string? lastCode;
    private string? lastLine;

    /// <summary>Returns when another attempt can succeed or be refused permanently.</summary>
    /// <param name="obstacle">A failure for which <see cref="StartLoop.IsTemporary"/> is true.</param>
    public async Task WaitAsync(ApprovalsException obstacle, CancellationToken cancellationToken)
    {
        var isOutage = Exchange.CanRetry(obstacle);
        Report(isOutage ? OutageLine(obstacle) : obstacle.Message);
        cancellationToken.ThrowIfCancellationRequested();
        if (obstacle.Problem?.Running is { } running)
        {
            await WaitForRunAsync(running, cancellationToken).ConfigureAwait(false);
            return;
        }

        // The shared wait returns immediately for a cause that only the start knows.
        if (isOutage || obstacle.Code == lastCode)
            await Task.Delay(backoff.Next(obstacle.RetryAfter), options.Time, cancellationToken).ConfigureAwait(false);
        lastCode = obstacle.Code;
        try
        {
            await watch.WaitAsync(id, ReportHold, cancellationToken).ConfigureAwait(false);
        }
        catch (ApprovalsException lapsed) when (lapsed.Code == ErrorCodes.Expired)
        {
            // The wait has one code for every lapse. The next attempt reports the exact reason.
        }
    }

    public static string OutageLine(ApprovalsException failure) => $"Waiting for the server: {failure.Message}";

    /// <summary>Reads instead of repeating the attempt, because an attempt may check many files.</summary>
    private async Task WaitForRunAsync(Guid running, CancellationToken cancellationToken)
    {
        try
        {
            do
            {
                await Task.Delay(RunCheckInterval, options.Time, cancellationToken).ConfigureAwait(false);
            }
            while ((await watch.ReadAsync(id, cancellationToken).ConfigureAwait(false)).Running == running);
        }
        catch (ApprovalsException failure) when (Exchange.CanRetry(failure))
        {
            // The next attempt reports the outage.
        }
    }

    private void ReportHold(string? hold)
    {
        if (hold is not null)
            Report(hold);
    }

    private void Report(string line)
    {
        if (line != lastLine)
            report?.Invoke(line);
        lastLine = line;
    }
}
