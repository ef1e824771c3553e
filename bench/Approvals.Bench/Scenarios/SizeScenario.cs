using System.Diagnostics;
using Approvals.Bench.Http;
using Approvals.Bench.Measuring;
using Approvals.Bench.Processes;

namespace Approvals.Bench.Scenarios;

/// <summary>
/// Compares vote and inbox latency on a large database with those on a nearly empty one. Both have the same recent approvals, so that each inbox page has the
/// same number of rows, and the two hosts take turns.
/// </summary>
internal static class SizeScenario
{
    private const string Inbox = "inbox";
    private const int InboxPage = 20;

    /// <summary>The number of requesters and approvers rotates with this period, so these approvals give every approver two pending ones.</summary>
    private const int Templates = 1_000;

    /// <summary>The approvers whose inboxes are read. Each has a full page on both databases.</summary>
    private const int Readers = 20;

    public static async Task<bool> RunAsync(BenchOptions options, Report report, CancellationToken cancellationToken)
    {
        await using var empty = await BenchEnvironment.StartAsync(options, cancellationToken);
        await using var large = await BenchEnvironment.StartAsync(options, cancellationToken);
        await CreateAsync(large, Enumerable.Range(0, Templates), decides: false, cancellationToken);
        await CreateAsync(large, Enumerable.Range(0, 2 * Templates), decides: true, cancellationToken);
        await OutboxBacklog.WaitUntilEmptyAsync(large.Postgres, "approvals", cancellationToken);
        await large.Host.StopAsync(cancellationToken);
        await large.Host.DisposeAsync();
        await ApprovalCopies.MultiplyAsync(large.Postgres, Math.Max(1, (options.Count ?? 1_000_000) / Templates), cancellationToken);
        await large.StartHostAsync(cancellationToken);
        report.Figure("large: approvals by status", (await large.Postgres.SqlAsync(
            "approvals", "SELECT string_agg(n || ' ' || status, ', ') FROM (SELECT status, count(*) n FROM approval_requests GROUP BY 1) s", cancellationToken)).Trim());
        report.Figure("large: database size", (await large.Postgres.SqlAsync("approvals", "SELECT pg_size_pretty(pg_database_size('approvals'))", cancellationToken)).Trim());

        var (onEmpty, onLarge) = (new Recorder(), new Recorder());
        foreach (var environment in new[] { empty, large })
        {
            Report.Progress("warming up");
            await CreateAsync(environment, Enumerable.Range(0, Readers * InboxPage).Select(number => number % Readers), decides: false, cancellationToken);
            await MeasureAsync(environment, options.Connections, options.Warmup, cancellationToken);
        }

        for (var round = 1; round <= options.Pairs; round++)
        {
            Report.Progress($"round {round} of {options.Pairs}");
            onEmpty.Add(await MeasureAsync(empty, options.Connections, options.Seconds, cancellationToken));
            onLarge.Add(await MeasureAsync(large, options.Connections, options.Seconds, cancellationToken));
        }

        onEmpty.Print(report, "empty: ");
        onLarge.Print(report, "large: ");
        foreach (var call in new[] { ApprovalLoop.Vote, Inbox })
            report.Figure($"{call}: p99, large to empty", onLarge.Of(call).Percentile(.99) / onEmpty.Of(call).Percentile(.99));
        return onEmpty.Errors.Count + onLarge.Errors.Count == 0;
    }

    /// <summary>Runs the usual load, while one more connection reads inboxes.</summary>
    private static async Task<Recorder> MeasureAsync(BenchEnvironment environment, int connections, int seconds, CancellationToken cancellationToken)
    {
        using var load = new Load(environment, connections);
        using var connection = new RawConnection(environment.Host.Address);
        var (voting, recorder) = (load.RunWithNotificationsAsync(TimeSpan.FromSeconds(seconds), cancellationToken), new Recorder());
        for (var number = 0; !voting.IsCompleted; number++)
        {
            var began = Stopwatch.GetTimestamp();
            var status = await connection.SendAsync(RequestText.Get($"/api/approvals/pending?limit={InboxPage}", environment.Users.Pick(number % Readers).First), cancellationToken);
            if (status == 200)
                recorder.Of(Inbox).Add(Stopwatch.GetElapsedTime(began));
            else
                recorder.Error(Inbox, status);
        }

        recorder.Add((await voting).Recorder);
        return recorder;
    }

    private static Task CreateAsync(BenchEnvironment environment, IEnumerable<int> numbers, bool decides, CancellationToken cancellationToken) =>
        Task.WhenAll(numbers.Chunk(50).Select(async chunk =>
        {
            using var connection = new RawConnection(environment.Host.Address);
            foreach (var (requester, first, second) in chunk.Select(environment.Users.Pick))
            {
                await SendAsync(Users.Create(requester, first, second, timeoutMs: (long)TimeSpan.FromDays(1).TotalMilliseconds));
                if (!decides)
                    continue;
                var id = connection.Id();
                await SendAsync(Users.Approve(id, first));
                await SendAsync(Users.Approve(id, second));
            }

            async Task SendAsync(byte[] request)
            {
                if (await connection.SendAsync(request, cancellationToken) is not (200 or 201) and var status)
                    throw new InvalidOperationException($"A request for the initial data returned {status}.");
            }
        }));
}
