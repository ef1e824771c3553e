using System.Diagnostics;
using Approvals.Bench.Http;
using Approvals.Bench.Measuring;
using Approvals.Bench.Processes;

namespace Approvals.Bench.Scenarios;

/// <summary>Measures the time from the acknowledgement of the deciding vote to the answer of the long-poll that waits for the decision.</summary>
internal static class WaitScenario
{
    private static readonly TimeSpan Spread = TimeSpan.FromMilliseconds(500);

    public static async Task<bool> RunAsync(BenchOptions options, Report report, CancellationToken cancellationToken)
    {
        await using var environment = await BenchEnvironment.StartAsync(options, cancellationToken);
        using (var load = new Load(environment, options.Connections))
            await load.RunAsync(TimeSpan.FromSeconds(options.Warmup), cancellationToken);

        var paced = new Histogram();
        var together = new Histogram();
        var rounds = options.Quick ? 2 : 20;
        for (var round = 0; round < rounds; round++)
        {
            await RoundAsync(environment, options.Connections, Spread, paced, cancellationToken);
            await RoundAsync(environment, options.Connections, TimeSpan.Zero, together, cancellationToken);
        }

        report.Latency("told after the voter, votes spread over 500 ms", paced);
        report.Latency("told after the voter, all votes at once", together);
        report.Figure("waiters", options.Connections);
        report.Chart = Chart.Percentiles(
            "Delay between the voter's response and the waiter's", [("Votes spread over 500 ms", paced), ($"{options.Connections} votes at once", together)]);
        return true;
    }

    private static async Task RoundAsync(BenchEnvironment environment, int waiters, TimeSpan spread, Histogram delays, CancellationToken cancellationToken)
    {
        var ready = new CountdownEvent(waiters);
        var go = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var running = Enumerable.Range(0, waiters).Select(i => Task.Run(
            () => WaiterAsync(environment, i, spread * ((double)i / waiters), ready, go.Task, cancellationToken), cancellationToken)).ToList();
        await Task.Run(() => ready.Wait(cancellationToken), cancellationToken);
        // The long-polls have been sent. The host gets time to receive all of them before the first vote.
        await Task.Delay(TimeSpan.FromMilliseconds(300), cancellationToken);
        go.SetResult();
        foreach (var latency in await Task.WhenAll(running))
            delays.Add(latency);
        ready.Dispose();
    }

    private static async Task<TimeSpan> WaiterAsync(BenchEnvironment environment, int number, TimeSpan delay, CountdownEvent ready, Task go, CancellationToken cancellationToken)
    {
        using var commands = new RawConnection(environment.Host.Address);
        using var waits = new RawConnection(environment.Host.Address);
        var (requester, first, second) = environment.Users.Pick(number);
        Expect(201, await commands.SendAsync(Users.Create(requester, first, second), cancellationToken));
        var id = commands.Id();
        Expect(200, await commands.SendAsync(Users.Approve(id, first), cancellationToken));
        var answer = PollAsync(waits, Users.Wait(id, requester), cancellationToken);
        ready.Signal();
        await go;
        await Task.Delay(delay, cancellationToken);
        Expect(200, await commands.SendAsync(Users.Approve(id, second), cancellationToken));
        var acknowledged = Stopwatch.GetTimestamp();
        var at = await answer;
        return at > acknowledged ? Stopwatch.GetElapsedTime(acknowledged, at) : TimeSpan.Zero;
    }

    private static async Task<long> PollAsync(RawConnection waits, byte[] request, CancellationToken cancellationToken)
    {
        Expect(200, await waits.SendAsync(request, cancellationToken));
        return Stopwatch.GetTimestamp();
    }

    private static void Expect(int expected, int status)
    {
        if (status != expected)
            throw new InvalidOperationException($"Expected {expected}, got {status}.");
    }
}
