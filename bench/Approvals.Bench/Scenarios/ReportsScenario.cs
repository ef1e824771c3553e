using System.Diagnostics;
using Approvals.Bench.Http;
using Approvals.Bench.Measuring;
using Approvals.Bench.Processes;

namespace Approvals.Bench.Scenarios;

/// <summary>Measures the inbox page on an idle server, and while four clients request the statistics without a pause.</summary>
internal static class ReportsScenario
{
    private const int Originals = 1_000;
    private const int Auditors = 4;

    private static readonly TimeSpan BetweenVisits = TimeSpan.FromMilliseconds(5);

    public static async Task<bool> RunAsync(BenchOptions options, Report report, CancellationToken cancellationToken)
    {
        var factor = Math.Max(1, (options.Count ?? 200_000) / Originals);
        await using var environment = await BenchEnvironment.StartAsync(options, cancellationToken);
        await CreateOriginalsAsync(environment, cancellationToken);
        await environment.Host.StopAsync(cancellationToken);
        await environment.Host.DisposeAsync();
        Report.Progress("copying the requests");
        if (options.IsPostgres)
            await ApprovalCopies.MultiplyAsync(environment.Postgres, factor, cancellationToken);
        else
            SqliteCopies.Multiply(environment.ConnectionString, factor);
        await environment.StartHostAsync(cancellationToken);
        report.Figure("requests", factor * Originals);

        Report.Progress("measuring");
        await VisitAsync(environment, "warm-up", options.Warmup, TimeSpan.Zero, cancellationToken);
        var idle = await VisitAsync(environment, "inbox, idle", options.Seconds, BetweenVisits, cancellationToken);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var auditors = Task.WhenAll(Enumerable.Range(0, Auditors).Select(_ => RequestStatisticsAsync(environment, end.Token)));
        var busy = await VisitAsync(environment, "inbox, busy", options.Seconds, BetweenVisits, cancellationToken);
        await end.CancelAsync();

        Recorder.Sum([idle, busy, .. await auditors]).Print(report);
        report.Figure("inbox p99, busy / idle", busy.Of("inbox, busy").Percentile(.99) / idle.Of("inbox, idle").Percentile(.99));
        return idle.Errors.Count + busy.Errors.Count == 0;
    }

    /// <summary>Every tenth request stays pending, so its approver has an inbox with one request per copy.</summary>
    private static async Task CreateOriginalsAsync(BenchEnvironment environment, CancellationToken cancellationToken)
    {
        using var connection = new RawConnection(environment.Host.Address);
        for (var number = 0; number < Originals; number++)
        {
            var (requester, first, second) = environment.Users.Pick(number);
            await SendAsync(Users.Create(requester, first, second));
            if (number % 10 == 0)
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
    }

    private static async Task<Recorder> VisitAsync(
        BenchEnvironment environment, string name, int seconds, TimeSpan pause, CancellationToken cancellationToken)
    {
        using var connection = new RawConnection(environment.Host.Address);
        var request = RequestText.Get("/", environment.Users.Pick(0).First);
        var recorder = new Recorder();
        for (var began = Stopwatch.GetTimestamp(); Stopwatch.GetElapsedTime(began).TotalSeconds < seconds;)
        {
            await MeasureAsync(connection, request, recorder, name, cancellationToken);
            await Task.Delay(pause, cancellationToken);
        }

        return recorder;
    }

    private static async Task<Recorder> RequestStatisticsAsync(BenchEnvironment environment, CancellationToken end)
    {
        using var connection = new RawConnection(environment.Host.Address);
        var request = RequestText.Get("/api/approvals/statistics", environment.Users.Auditor);
        var recorder = new Recorder();
        while (!end.IsCancellationRequested)
            await MeasureAsync(connection, request, recorder, "statistics", CancellationToken.None);
        return recorder;
    }

    private static async Task MeasureAsync(
        RawConnection connection, byte[] request, Recorder recorder, string name, CancellationToken cancellationToken)
    {
        var began = Stopwatch.GetTimestamp();
        var status = await connection.SendAsync(request, cancellationToken);
        if (status == 200)
            recorder.Of(name).Add(Stopwatch.GetElapsedTime(began));
        else
            recorder.Error(name, status);
    }
}
