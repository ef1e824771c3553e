using System.Diagnostics;
using System.Text.Json;
using Approvals.Bench.Measuring;
using Approvals.Bench.Processes;

namespace Approvals.Bench.Scenarios;

/// <summary>Measures a policy replay, and compares vote latency with and without a replay in progress.</summary>
internal static class ReplayScenario
{
    private const int Templates = 1_000;

    private const string Draft = """
        {"autoApprove":{"path":"/amount","op":"lt","value":100},
         "stages":[{"rules":[{"min":1}]},{"when":{"path":"/amount","op":"gt","value":900},"rules":[{"from":["user:cfo"]}]}]}
        """;

    public static async Task<bool> RunAsync(BenchOptions options, Report report, CancellationToken cancellationToken)
    {
        await using var environment = await BenchEnvironment.StartAsync(options, cancellationToken);
        var copies = Math.Max(1, (options.Count ?? 100_000) / Templates);
        await PolicyHistory.CreateAsync(environment, Templates, cancellationToken);
        await environment.Host.StopAsync(cancellationToken);
        await environment.Host.DisposeAsync();
        await ApprovalCopies.MultiplyAsync(environment.Postgres, copies, cancellationToken);
        await environment.StartHostAsync(cancellationToken);
        using var load = new Load(environment, options.Connections);
        await load.RunWithNotificationsAsync(TimeSpan.FromSeconds(options.Warmup), cancellationToken);

        var host = environment.Host.Id;
        var (memory, cpu, began) = (ProcessFigures.PeakResidentMiB(host), ProcessFigures.ProcessorSeconds(host), Stopwatch.GetTimestamp());
        var examined = await ReplayAsync(environment, until: null, cancellationToken);
        report.Figure("requests replayed", examined);
        report.Figure("duration on an idle node", Stopwatch.GetElapsedTime(began).TotalSeconds, "s");
        report.Figure("host CPU per replayed request", (ProcessFigures.ProcessorSeconds(host) - cpu) * 1000 / examined, "ms");
        report.Figure("peak memory before the replay", memory, "MiB");
        report.Figure("peak memory after the replay", ProcessFigures.PeakResidentMiB(host), "MiB");

        var (without, with, length) = (new Recorder(), new Recorder(), TimeSpan.FromSeconds(options.Seconds));
        for (var round = 1; round <= options.Pairs; round++)
        {
            Report.Progress($"round {round} of {options.Pairs}");
            without.Add((await load.RunWithNotificationsAsync(length, cancellationToken)).Recorder);
            var voting = load.RunWithNotificationsAsync(length, cancellationToken);
            while (!voting.IsCompleted)
                await ReplayAsync(environment, voting, cancellationToken);
            with.Add((await voting).Recorder);
        }

        without.Print(report, "without a replay: ");
        with.Print(report, "with a replay: ");
        report.Figure("vote: p99, with to without", with.Of(ApprovalLoop.Vote).Percentile(.99) / without.Of(ApprovalLoop.Vote).Percentile(.99));
        return examined == copies * Templates && without.Errors.Count + with.Errors.Count == 0;
    }

    /// <param name="until">Ends the replay early when it completes.</param>
    /// <returns>The number of requests that were examined.</returns>
    private static async Task<int> ReplayAsync(BenchEnvironment environment, Task? until, CancellationToken cancellationToken)
    {
        using var client = new HttpClient { BaseAddress = new Uri($"http://{environment.Host.Address}"), DefaultRequestHeaders = { Authorization = new("Bearer", environment.Users.Auditor.Token) } };
        var (examined, cursor) = (0, (string?)null);
        do
        {
            using var draft = new StringContent(Draft, null, "application/json");
            using var response = await client.PostAsync($"{PolicyHistory.Path}/replay{(cursor is null ? "" : "?cursor=" + cursor)}", draft, cancellationToken);
            var page = JsonElement.Parse(await response.EnsureSuccessStatusCode().Content.ReadAsByteArrayAsync(cancellationToken));
            (examined, cursor) = (examined + page.GetProperty("examined").GetInt32(), page.GetProperty("nextCursor").GetString());
        }
        while (cursor is not null && until?.IsCompleted != true);
        return examined;
    }
}
