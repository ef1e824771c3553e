using Approvals.Application;
using Approvals.Application.Lifecycle;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Approvals.Channels.Slack;

/// <summary>Keeps one Socket Mode connection open on each node. Slack sends each interaction to one of an app's connections.</summary>
public sealed class SlackSocketService(
    SlackApi api, SlackIntake intake, SlackSocketStatus status, Readiness readiness, DrainState drain, TimeProvider time,
    ILogger<SlackSocketService> log, TimeLimits? timeLimits = null)
    : BackgroundService
{
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(30);

    /// <summary>The pause after a refusal that only an administrator or another node can resolve.</summary>
    private static readonly TimeSpan RefusalPause = TimeSpan.FromMinutes(1);

    /// <summary>After a connection of this duration, the next one is opened without a pause.</summary>
    private static readonly TimeSpan Stable = TimeSpan.FromSeconds(10);

    private readonly TimeLimits limits = timeLimits ?? TimeLimits.Standard;
    private readonly List<Task> connections = [];
    private int failures;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken, drain.Ending);
        try
        {
            await Task.WhenAll(readiness.WhenSchemaPrepared, readiness.WhenWarm).WaitAsync(stop.Token);
            while (true)
                await Task.Delay(await ConnectAsync(stop.Token), time, stop.Token);
        }
        catch (Exception) when (stop.IsCancellationRequested)
        {
            await Task.WhenAll(connections);
        }
    }

    /// <summary>Returns when a new connection is needed. A connection that Slack is about to close keeps working meanwhile.</summary>
    /// <returns>The pause before the next connection.</returns>
    private async Task<TimeSpan> ConnectAsync(CancellationToken stop)
    {
        var socket = new SlackSocket(intake, time, limits, log);
        Uri? url = null;
        try
        {
            using var timeout = new CancellationTokenSource(limits.Scale(ConnectTimeout), time);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, timeout.Token);
            url = await api.OpenConnectionAsync(either.Token);
            await socket.ConnectAsync(url, either.Token);
        }
        catch (Exception failure)
        {
            socket.Dispose();
            stop.ThrowIfCancellationRequested();
            var pause = (failure as SlackException)?.ToResult() switch
            {
                SendResult.TryLater { RetryAfter: { } asked } when asked > TimeSpan.Zero => asked,
                null or SendResult.TryLater { IsOutage: false } => NextPause(),
                _ => RefusalPause,
            };
            var reason = SlackSocketProbe.Describe(url, failure);
            status.Current = new(IsConnected: false, reason);
            log.LogWarning("Could not connect to Slack in Socket Mode: {Reason}; retrying in {Seconds} s", reason, pause.TotalSeconds);
            return pause;
        }

        status.Current = new(IsConnected: true, $"connected to {url.Authority}");
        var opened = time.GetTimestamp();
        connections.RemoveAll(connection => connection.IsCompleted);
        var running = RunAsync(socket, stop);
        connections.Add(running);
        await Task.WhenAny(socket.Ending, running);
        stop.ThrowIfCancellationRequested();
        if (time.GetElapsedTime(opened) >= Stable)
            failures = 0;
        return PauseAfter(socket.Ending.IsCompleted ? await socket.Ending : null);
    }

    private TimeSpan PauseAfter(string? reason)
    {
        switch (reason)
        {
            case "warning" or "refresh_requested":
                return TimeSpan.Zero;
            case "link_disabled":
                status.Current = new(IsConnected: false, "Socket Mode is turned off in the settings of the Slack app");
                log.LogWarning("Slack closed the connection because Socket Mode is turned off in the settings of the app");
                return RefusalPause;
            case "too_many_websockets":
                status.Current = new(IsConnected: false, "the Slack app has too many connections; the others receive clicks", IsRedundant: true);
                log.LogWarning("Slack closed the connection because the app has more than 10. The other connections receive the interactions");
                return RefusalPause;
            default:
                status.Current = new(IsConnected: false, $"the connection to Slack closed ({reason ?? "connection lost"})");
                log.LogInformation("The connection to Slack ended ({Reason}); reconnecting", reason ?? "connection lost");
                return NextPause();
        }
    }

    private TimeSpan NextPause() => failures++ == 0 ? TimeSpan.Zero : TimeSpan.FromTicks(Math.Min(LongestPause.Ticks, FirstPause.Ticks << Math.Min(failures - 2, 10)));

    private async Task RunAsync(SlackSocket socket, CancellationToken stop)
    {
        using (socket)
        {
            try
            {
                await socket.RunAsync(stop);
            }
            catch (Exception failure)
            {
                log.LogWarning(failure, "The connection to Slack failed");
            }
        }
    }
}
