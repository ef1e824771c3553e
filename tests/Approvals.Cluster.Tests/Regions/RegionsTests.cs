using System.Diagnostics;
using System.Diagnostics.Metrics;
using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Load;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.Regions;

/// <summary>Many clients use two nodes that know nothing of each other. Only the database prevents contradictions between them.</summary>
[Collection("Two regions")]
[Trait("Tier", "Release")]
public sealed class RegionsTests(TwoRegions shared, ITestOutputHelper output)
{
    private const int Clients = 16;

    /// <summary>Few, so that entities are often behind.</summary>
    private const int Approvals = 100;

    [Fact]
    public async Task Cluster_split_into_two_independent_regions_causes_no_lost_doubled_or_contradictory_result() =>
        (await RunAsync(Rounds.Of(2_000), Weakness.None)).ShouldBeEmpty();

    // The numbers of operations with a weakened part are such that each planted fault shows dozens of times.
    [Fact]
    public async Task Checker_finds_overwritten_votes_if_the_journal_has_no_version_check() =>
        (await RunAsync(500, Weakness.NoVersionCheck)).ShouldContain(breach => breach.Contains("the votes of the state are not those of the journal", StringComparison.Ordinal));

    [Fact]
    public async Task Checker_finds_stale_answers_if_the_journal_does_not_confirm_them() =>
        (await RunAsync(2_000, Weakness.NoConfirmation)).ShouldContain(breach => breach.Contains("had been shown", StringComparison.Ordinal));

    [Fact]
    public async Task Checker_finds_repeated_effects_if_commands_have_no_ids() =>
        (await RunAsync(1_000, Weakness.NoCommandIds)).ShouldContain(breach => breach.Contains("that was asked for 1 times", StringComparison.Ordinal));

    /// <returns>One sentence for each breach.</returns>
    private async Task<IReadOnlyList<string>> RunAsync(int operations, Weakness weakness)
    {
        var company = $"{weakness}.example".ToLowerInvariant();
        var directory = Directory.CreateTempSubdirectory("approvals-regions-");
        shared.Weakness = weakness;
        try
        {
            var historyFile = Path.Combine(directory.FullName, "history.jsonl");
            using var recorder = new Recorder(historyFile);
            var conflicts = 0L;
            using var meters = new MeterListener
            {
                InstrumentPublished = (instrument, listener) =>
                {
                    if (instrument.Name == "approvals.version.conflicts")
                        listener.EnableMeasurementEvents(instrument);
                },
            };
            meters.SetMeasurementEventCallback<long>((_, count, _, _) => Interlocked.Add(ref conflicts, count));
            meters.Start();
            var watch = Stopwatch.StartNew();
            var seed = Rounds.Seed();
            output.WriteLine($"APPROVALS_SEED={seed}");
            var clients = new LoadClients(recorder, shared.ChooseEndpoint, Clients, seed, Approvals, areHasty: true, company);
            await Eventually.Async(() => recorder.Ended >= operations, TimeSpan.FromSeconds(60 + operations / 50), "the clients are too slow");
            await clients.StopAsync();
            recorder.Dispose();
            shared.Regions.ShouldAllBe(region => region.Ended == null);
            conflicts.ShouldBeGreaterThan(0, "regions that never met prove nothing");
            var content = (await DatabaseContent.ReadPostgresAsync(shared.Database)).Of(company);
            var breaches = Checker.Check(RecordedHistory.Read(historyFile), content);
            output.WriteLine(
                $"{recorder.Ended} operations in {watch.Elapsed.TotalSeconds:0.0} s ({recorder.Count(End.Ok)} acknowledged, {recorder.Count(End.Fail)} refused, "
                + $"{recorder.Count(End.Unknown)} without an answer), {content.Approvals.Count} approvals with {content.Approvals.Sum(stored => stored.Version)} events, "
                + $"{conflicts} times an entity was behind, {clients.Waiters.NotifiedCount} waiters told, {breaches.Count} breaches");
            foreach (var breach in breaches.Take(20))
                output.WriteLine(breach);
            return breaches;
        }
        finally
        {
            shared.Weakness = Weakness.None;
            directory.Delete(recursive: true);
        }
    }
}
