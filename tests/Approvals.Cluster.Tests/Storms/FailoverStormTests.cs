using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Load;
using Approvals.Cluster.Tests.NodeFailures;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.Storms;

/// <summary>Fails over many times under load, with killed nodes in between. Only a failover that loses commits records a restore.</summary>
[Collection("Under load")]
[Trait("Tier", "Release")]
public sealed class FailoverStormTests(FailoverTests.Pair pair, ITestOutputHelper output) : IClassFixture<FailoverTests.Pair>
{
    private const int Failovers = 8;

    [Fact]
    public async Task Only_a_lossy_failover_records_a_restore()
    {
        await pair.MendAsync();
        await MakeSynchronousAsync();
        using (var run = new FaultRun(pair.HistoryFile, pair.ChooseEndpoint, output.WriteLine, "synchronous"))
            (await run.RunAsync(FailOverRepeatedlyAsync, pair.PromoteAsync, ReadAsync)).ShouldBeEmpty();
        (await pair.CountRestoresAsync()).ShouldBe(0);

        await pair.MendAsync();
        using (var run = new FaultRun(pair.HistoryFile, pair.ChooseEndpoint, output.WriteLine, "lossy"))
            (await run.RunAsync(pair.DieWhileTheStandbyLagsAsync, pair.PromoteAsync, ReadAsync)).ShouldNotBeEmpty();
        (await pair.CountRestoresAsync()).ShouldBeGreaterThan(0);
    }

    private Task<Content> ReadAsync() => DatabaseContent.ReadPostgresAsync(pair.Database);

    private async Task FailOverRepeatedlyAsync()
    {
        var random = new Random(Rounds.Seed());
        for (var round = 1; round < Failovers; round++)
        {
            await pair.CrashAsync();
            await pair.PromoteAsync();
            if (random.Next(2) == 0)
                await pair.RestartNodeAsync(random.Next(2));
            await pair.MendAsync();
            await MakeSynchronousAsync();
        }

        await pair.CrashAsync();
    }

    /// <summary>A confirmed commit shows that the standby has also caught up with the commits that did not wait for it.</summary>
    private async Task MakeSynchronousAsync()
    {
        await pair.MakeSynchronousAsync();
        await pair.WaitUntilSynchronousAsync();
        await PostgresServer.ExecuteAsync(pair.Database, "SELECT pg_logical_emit_message(true, 'test', '')");
    }
}
