using Approvals.Host.Tests.Operations;
using Approvals.Host.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Host.Tests.Commands;

/// <summary>Counts the work of the <see cref="CostScenario"/>, so that a feature has to state what it adds to every request.</summary>
/// <remarks>The tests run alone, because allocations are counted for the whole process.</remarks>
[Collection(TelemetryCollection.Name)]
[Trait("Tier", "CI")]
public sealed class CostBudgetTests(ITestOutputHelper output)
{
    /// <summary>5 to 10% above the measured mean.</summary>
    private const long AllocatedBytesBudget = 530_000;

    private const int Runs = 40;

    [Fact]
    public async Task Allocated_bytes_stay_within_the_budget()
    {
        await using var scenario = new CostScenario(await PreparedDatabase.OnPostgresAsync());
        await scenario.WarmUpAsync();

        var before = GC.GetTotalAllocatedBytes(precise: true);
        for (var run = 0; run < Runs; run++)
            await scenario.DecideOneAsync();
        var mean = (GC.GetTotalAllocatedBytes(precise: true) - before) / Runs;

        output.WriteLine($"{mean:N0} bytes allocated; the budget is {AllocatedBytesBudget:N0}");
        mean.ShouldBeLessThanOrEqualTo(AllocatedBytesBudget, "too many bytes allocated");
        mean.ShouldBeGreaterThan(AllocatedBytesBudget / 2, "the mean is far below the budget; check the count, and then lower the budget");
    }

    [Fact]
    public async Task Rows_index_entries_and_statements_match_the_golden_file()
    {
        await using var postgres = await PostgresServer.StartNewAsync(DatabaseCostMeter.ServerSettings);
        var connectionString = await postgres.CreateDatabaseAsync();
        await using var scenario = new CostScenario(connectionString);
        await scenario.WarmUpAsync();
        await using var meter = new DatabaseCostMeter(connectionString);
        await meter.StartAsync();

        var report = new CostReport();
        for (var run = 0; run < Runs; run++)
        {
            await scenario.DecideOneAsync();
            report.Add(await meter.TakeAsync());
        }

        await CompareWithGoldenAsync(report.Lines());
        var occasional = report.Occasional();
        var listing = string.Join('\n', occasional.Select(cost => $"{cost.Count} x {cost.Item.Kind}: {cost.Item.Name}"));
        output.WriteLine($"Other work in {Runs} requests:\n{listing}");
        foreach (var kind in occasional.GroupBy(cost => cost.Item.Kind, cost => cost.Count))
            kind.Sum().ShouldBeLessThan(Runs, $"Work that only some of {Runs} requests cause adds one or more to the mean:\n{listing}");
    }

    private static async Task CompareWithGoldenAsync(IReadOnlyList<string> measured)
    {
        var file = Path.Combine(AppContext.BaseDirectory, "../../../Golden/request-cost.txt");
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1")
            await File.WriteAllLinesAsync(file, measured);

        var golden = await File.ReadAllLinesAsync(file);
        var removed = golden.Except(measured).Select(line => "- " + line);
        var added = measured.Except(golden).Select(line => "+ " + line);
        Assert.True(golden.SequenceEqual(measured), $"""
            The database work of one request differs from Golden/request-cost.txt (- golden file, + measured):
            {string.Join('\n', removed.Concat(added))}
            Avoid added work if you can. Otherwise, run this test with UPDATE_GOLDEN=1, and justify the cost in the commit message.
            """);
    }
}
