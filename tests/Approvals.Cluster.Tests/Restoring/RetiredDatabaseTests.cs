using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.Restoring;

/// <summary>Real nodes of this and of earlier releases meet a database that was copied or replaced.</summary>
[Trait("Tier", "Release")]
public sealed class RetiredDatabaseTests
{
    private const string BothCommands = "db reactivate --successor unused.*db reactivate --successor used";

    /// <summary>An incomplete restore exits with 1, but also retires the previous database.</summary>
    private const string RestorePostgres = """
        createdb restored && pg_dump approvals | psql -q restored
        Database__ConnectionString="Host=$PGHOST;Port=$PGPORT;Username=$PGUSER;Database=restored" \
          approvals-server db carry-over --from "Host=$PGHOST;Port=$PGPORT;Username=$PGUSER;Database=approvals" |
          grep 'The previous database is retired'
        """;

    private const string RestoreSqliteAndMoveBack = """
        approvals-server db backup backup.db && approvals-server db restore backup.db
        mv data/approvals.db.before-restore-*/approvals.db data/
        """;

    private static readonly Person Ci = Person.Of("ci", "requester");

    [Theory]
    [InlineData("sqlite", "unused")]
    [InlineData("postgres", "unused")]
    [InlineData("sqlite", "used")]
    [InlineData("postgres", "used")]
    public async Task Previous_release_starts_on_its_replaced_database_only_after_the_answer(string provider, string answer)
    {
        await using var site = await Installation.CreateAsync(provider);
        await site.StartAsync(ReleasedServer.Previous);
        var approved = await LostRestrictions.ApproveAsync(site.Node);
        await site.StopAsync();

        (await site.RunAsync(provider == "sqlite" ? RestoreSqliteAndMoveBack : RestorePostgres)).ShouldContain("database is retired");

        await ShouldRefuseAsync(site, ReleasedServer.Previous);
        await ShouldRefuseAsync(site, TestedPrograms.Server);
        await site.RunAsync($"approvals-server db reactivate --successor {answer}");
        await site.StartAsync(ReleasedServer.Previous);
        var read = await Ci.GetAsync(site.Node.Client, approved);
        read.Text(answer == "used" ? "effectiveStatus" : "status").ShouldBe(answer == "used" ? "expired" : "approved");
    }

    /// <summary>A suspended node writes no heartbeats, so the carry-over cannot distinguish it from a crashed one.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Node_that_wakes_up_on_a_retired_database_starts_nothing_and_exits(bool isPreviousRelease)
    {
        var assembly = isPreviousRelease ? ReleasedServer.Previous : TestedPrograms.Server;
        await using var site = await Installation.CreateAsync("postgres");
        await site.StartAsync(assembly);
        var approved = await LostRestrictions.ApproveAsync(site.Node);
        site.Node.Pause();
        var database = site.Postgres.ConnectionString("approvals");
        await PostgresServer.ExecuteAsync(database, "UPDATE cluster_nodes SET heartbeat_at = heartbeat_at - interval '11 seconds'");
        await site.RunAsync(RestorePostgres);

        var start = TryStartAsync(site.Node, approved);
        site.Node.Resume();

        (await start).ShouldBeFalse();
        await Eventually.Async(() => !site.Node.IsRunning);
        (await site.RunAsync("psql -Atc 'SELECT count(*) FROM collected_decisions' approvals")).Trim().ShouldBe("0");
        await ShouldRefuseAsync(site, assembly);
    }

    private static async Task<bool> TryStartAsync(HostProcess node, string path)
    {
        try
        {
            return (await Ci.PostAsync(node.Client, path + "/start")).Status == 200;
        }
        catch (HttpRequestException)
        {
            // The node has exited.
            return false;
        }
    }

    private static async Task ShouldRefuseAsync(Installation site, string assembly)
    {
        (await Should.ThrowAsync<InvalidOperationException>(() => site.StartAsync(assembly))).Message.ShouldContain("exited with 1:");
        await Eventually.Async(() => site.Node.Output.Contains("--successor used", StringComparison.Ordinal));
        site.Node.Output.ShouldMatch(BothCommands);
    }
}
