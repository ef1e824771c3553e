using System.Diagnostics;
using System.Globalization;
using System.Security.Cryptography;
using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.History.Checks;
using Approvals.Cluster.Tests.Load;
using Approvals.Cluster.Tests.Nemeses;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.Storms;

/// <summary>
/// Causes faults of nodes, network and database in a cluster of three nodes under load, and then checks that nothing was lost.
/// CI causes one fault of each kind, and the release tier causes all faults. <c>scripts/storm.sh --minutes N</c> repeats them.
/// </summary>
[Collection("Under load")]
public sealed class StormTests(ITestOutputHelper output) : IDisposable
{
    private const int Nodes = 3;

    /// <summary>The one-minute storm stops waiting for a missing effect after this many operations, and reports it.</summary>
    private const int MostOperations = 30_000;

    /// <summary>The maximum time from the last fault until every waiter has the outcome: the recovery of the service, and one poll.</summary>
    private static readonly TimeSpan WaiterLimit = DeadlineBounds.OfStorm.Recovery + TimeSpan.FromSeconds(10);

    private static readonly int Seed = Rounds.Seed();
    private static readonly int Clients = Setting("APPROVALS_STORM_CLIENTS") ?? 8;

    private readonly string keyFile = Path.GetTempFileName();

    public void Dispose() => File.Delete(keyFile);

    [Fact]
    public Task One_minute_of_faults_causes_no_wrong_result() => CheckAsync(async (cluster, recorder, tally, seed) =>
    {
        await Storm.RunOneMinuteAsync(cluster, recorder, tally, seed);
        await WorkUntilEveryEffectOccursAsync(cluster, recorder);
    });

    [Fact]
    [Trait("Tier", "Release")]
    public Task Faults_cause_no_lost_doubled_early_missing_or_stale_result() => CheckAsync(Storm.RunAsync);

    /// <summary>A slow machine completes fewer operations in a minute, but its run must include the rare ones too.</summary>
    private static async Task WorkUntilEveryEffectOccursAsync(TestCluster cluster, Recorder recorder)
    {
        while (recorder.Ended < MostOperations)
        {
            var run = new CheckedRun(recorder.Read(), await cluster.ReadContentAsync(), DeadlineBounds.OfStorm);
            if (!new OperationReport(run).Breaches().Any())
                return;
            var goal = recorder.Written + 200;
            await Eventually.Async(() => recorder.Written >= goal, because: "too few writes succeed");
        }
    }

    private async Task CheckAsync(Func<TestCluster, Recorder, FaultTally, int, Task> storm)
    {
        Report($"seed {Seed}");
        await File.WriteAllTextAsync(keyFile, RandomNumberGenerator.GetHexString(64));
        await using var cluster = await TestCluster.StartAsync(
            Nodes,
            namespaces: true,
            // Many requests are refused here on purpose, and a log line for each would hide the lines about the cluster.
            ("Serilog__MinimumLevel__Override__Serilog.AspNetCore.RequestLoggingMiddleware", "Warning"),
            // Nodes issue tokens only with these two settings.
            ("PublicUrl", "https://approvals.example.com"),
            ("DataProtection__KeyFile", keyFile));
        using var recorder = new Recorder(cluster.HistoryFile);
        var watch = Stopwatch.StartNew();
        var tally = new FaultTally();
        var counts = new CommandCounts(cluster);
        using var over = new CancellationTokenSource();
        var counting = Task.Run(() => counts.CollectAsync(over.Token));
        var placing = Task.Run(() => HeartbeatReader.RecordAsync(cluster, recorder, over.Token));
        var clients = new LoadClients(
            recorder, cluster.ChooseEndpoint, Clients, Seed, deadlineClients: 3, policyClients: 2, hasEnvironment: true);
        // The content is checked even if the service did not recover, because it may show the reason.
        List<string> breaches = [.. await FailureOfAsync(storm(cluster, recorder, tally, Seed))];
        breaches.AddRange(await FailureOfAsync(clients.StopAsync(WaiterLimit).WaitAsync(TimeSpan.FromMinutes(2))));
        await over.CancelAsync();
        await Task.WhenAll(counting, placing);
        recorder.Dispose();
        var history = RecordedHistory.Read(cluster.HistoryFile);
        var content = await cluster.ReadContentAsync();
        foreach (var line in tally.Lines().Concat(Starts(cluster)).Append(counts.ToString()))
            Report(line);
        Report($"{watch.Elapsed.TotalMinutes:0.0} minutes, {history.Operations.Count} operations ({recorder.Count(End.Ok)} acknowledged, {recorder.Count(End.Fail)} refused, "
            + $"{recorder.Count(End.Unknown)} without an answer), {content.Approvals.Count} approvals with {content.Approvals.Sum(stored => stored.Version)} events, {clients.Waiters.NotifiedCount} waiters told");
        var gap = WriteGap.LongestOf(history, DeadlineBounds.OfStorm);
        Report($"the longest time in which nobody got on with work although the database was there: {gap}");
        if (gap.Length > DeadlineBounds.OfStorm.Recovery)
            breaches.Add($"nobody got on with work for {gap}");
        if (content.Restores > 0)
            breaches.Add("a node recorded a restore, although the database lost nothing");
        var run = new CheckedRun(history, content, DeadlineBounds.OfStorm);
        var lateness = new LatenessReport(DeadlineCheck.Timers(run), DeadlineBounds.OfStorm);
        var operations = new OperationReport(run);
        foreach (var line in operations.Lines().Concat(lateness.Lines()))
            Report(line);
        breaches.AddRange(lateness.Breaches().Concat(operations.Breaches()).Concat(Checker.Check(run)));
        breaches.AddRange(await FailureOfAsync(CheckExportAsync(cluster).WaitAsync(TimeSpan.FromMinutes(30))));
        Report($"{breaches.Count} breaches");
        KeepFailedRun(cluster, breaches);
        breaches.ShouldBeEmpty();
        recorder.Count(End.Unknown).ShouldBeGreaterThan(0, "faults that nobody noticed prove nothing");
    }

    private async Task CheckExportAsync(TestCluster cluster) =>
        Report($"the evidence export verifies: {await ExportCheck.RunAsync(cluster.Nodes[0].Host.Client.BaseAddress!)}");

    private static async Task<string[]> FailureOfAsync(Task work)
    {
        try
        {
            await work;
            return [];
        }
        catch (Exception failure) when (failure is TimeoutException or InvalidOperationException or HttpRequestException or IOException)
        {
            return [failure.Message];
        }
    }

    /// <summary>The number of starts of nodes, and the reasons for which nodes ended themselves.</summary>
    private static IEnumerable<string> Starts(TestCluster cluster)
    {
        var endings = cluster.Nodes.SelectMany(node => node.Host.Endings).ToList();
        yield return $"{cluster.Nodes.Sum(node => node.Host.Starts)} starts of nodes, {endings.Count} of them because a node had ended itself";
        foreach (var reason in endings.CountBy(WithoutNumbers).OrderByDescending(reason => reason.Value))
            yield return $"{reason.Value,5} x {reason.Key}";
    }

    /// <summary>
    /// Keeps the history and the logs of the nodes after a failed run, because a seed repeats the faults but never the race conditions.
    /// </summary>
    private void KeepFailedRun(TestCluster cluster, List<string> breaches)
    {
        foreach (var breach in breaches.Take(50))
            Report(breach);
        if (breaches.Count == 0)
            return;
        var kept = Path.Combine(Path.GetTempPath(), $"approvals-storm-{Seed}");
        File.Copy(cluster.HistoryFile, kept + ".jsonl", overwrite: true);
        foreach (var node in cluster.Nodes)
            File.WriteAllText($"{kept}-node-{node.Number}.log", node.Host.Output);
        Report($"the history is in {kept}.jsonl, and what the nodes said beside it");
    }

    private void Report(string line)
    {
        output.WriteLine(line);
        if (Environment.GetEnvironmentVariable("APPROVALS_STORM_REPORT") is { Length: > 0 } report)
            File.AppendAllLines(report, [line]);
    }

    /// <summary>Removes digits, because addresses and numbers differ each time.</summary>
    private static string WithoutNumbers(string reason) => string.Concat(reason.Where(letter => !char.IsAsciiDigit(letter)));

    private static int? Setting(string name) =>
        int.TryParse(Environment.GetEnvironmentVariable(name), NumberStyles.None, CultureInfo.InvariantCulture, out var value) ? value : null;
}
