using System.Text.RegularExpressions;
using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Load;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Npgsql;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.NodeFailures;

/// <summary>The primary PostgreSQL server dies and its standby is promoted. The nodes know both addresses and continue with the standby.</summary>
/// <remarks>All tests use the same nodes, one after the other. The server that has died in one test is the standby in the next.</remarks>
public sealed class FailoverTests(FailoverTests.Pair pair, ITestOutputHelper output) : IClassFixture<FailoverTests.Pair>, IAsyncLifetime
{
    public Task InitializeAsync() => pair.MendAsync();

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task Failover_to_a_synchronous_standby_loses_nothing()
    {
        await pair.MakeSynchronousAsync();
        var restores = await pair.CountRestoresAsync();
        (await RunFailoverAsync(pair.CrashAsync)).ShouldBeEmpty();
        (await pair.CountRestoresAsync()).ShouldBe(restores);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Failover_to_a_lagging_asynchronous_standby_loses_writes_and_the_checker_finds_them()
    {
        var restores = await pair.CountRestoresAsync();
        var breaches = await RunFailoverAsync(pair.DieWhileTheStandbyLagsAsync);
        breaches.ShouldContain(breach => breach.Contains("was acknowledged", StringComparison.Ordinal));
        (await pair.CountRestoresAsync()).ShouldBeGreaterThan(restores);
    }

    /// <summary>While the standby is away, the primary shows commits whose callers got no answer, and the standby never gets them.</summary>
    [Fact]
    public async Task Failover_to_a_synchronous_standby_that_was_away_loses_nothing_that_was_acknowledged()
    {
        await pair.MakeSynchronousAsync();
        var restores = await pair.CountRestoresAsync();
        var breaches = await RunFailoverAsync(pair.CrashStandbyAsync, pair.ReplaceByStandbyAsync);
        breaches.Where(breach => !IsAboutOlderVersion(breach)).ShouldBeEmpty();
        (await pair.CountRestoresAsync()).ShouldBe(restores);
    }

    /// <summary>Lists and pending approvals were read from the primary alone, so they may be at an earlier version afterwards. Decisions must not.</summary>
    private static bool IsAboutOlderVersion(string breach) =>
        Regex.IsMatch(breach, "was shown|(Read|Poll|Await) by .* was acknowledged", RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(60));

    /// <param name="promote">Null: the standby takes the place of the primary, which has ended.</param>
    private async Task<IReadOnlyList<string>> RunFailoverAsync(
        Func<Task> causeFault, Func<Task>? promote = null, [System.Runtime.CompilerServices.CallerMemberName] string name = "")
    {
        using var run = new FaultRun(pair.HistoryFile, pair.ChooseEndpoint, output.WriteLine, name);
        return await run.RunAsync(causeFault, promote ?? pair.PromoteAsync, () => DatabaseContent.ReadPostgresAsync(pair.Database));
    }

    /// <summary>Two servers, of which one is the primary and the other one its standby, and two nodes that know both.</summary>
    public sealed class Pair : IAsyncLifetime
    {
        private const string Standby = "standby";

        private readonly string directory = Directory.CreateTempSubdirectory("approvals-pair-").FullName;
        private readonly List<HostProcess> nodes = [];
        private PostgresServer primary = null!;
        private PostgresServer standby = null!;
        private string database = "";

        /// <summary>The connection string of the database on the present primary.</summary>
        internal string Database => primary.ConnectionString(database);

        internal IReadOnlyList<HttpClient> Clients => nodes.ConvertAll(node => node.Client);

        internal string HistoryFile => Path.Combine(directory, "history.jsonl");

        public async Task InitializeAsync()
        {
            primary = await PostgresServer.StartNewAsync("wal_keep_size = 64MB", "restart_after_crash = off");
            database = new NpgsqlConnectionStringBuilder(await primary.CreateDatabaseAsync()).Database!;
            standby = await primary.StartStandbyAsync(Standby);
            for (var i = 0; i < 2; i++)
            {
                nodes.Add(new HostProcess(directory, new Dictionary<string, string>(StringComparer.Ordinal)
                {
                    ["Database__Provider"] = "postgres",
                    ["Database__ConnectionString"] =
                        $"Host=127.0.0.1:{primary.Port},127.0.0.1:{standby.Port};Target Session Attributes=read-write;Username=postgres;Database={database}",
                    ["Auth__Jwt__SigningKey"] = Tokens.SigningKey,
                    ["ASPNETCORE_ENVIRONMENT"] = "Production",
                    ["Cluster__DrainDelay"] = "0",
                }, isRestarted: true));
                await nodes[i].StartAsync();
            }
        }

        public async Task DisposeAsync()
        {
            foreach (var node in nodes)
                await node.DisposeAsync();
            await standby.DisposeAsync();
            await primary.DisposeAsync();
            Directory.Delete(directory, recursive: true);
        }

        /// <summary>Makes a standby of the server that has died, and waits until the standby follows and the nodes are ready.</summary>
        internal async Task MendAsync()
        {
            if (!standby.IsRunning)
                standby = await primary.StartStandbyAsync(Standby, replaced: standby);
            await Eventually.Async(
                async () => await CountAsync("pg_stat_replication WHERE state = 'streaming'") == 1, because: "the standby does not follow");
            foreach (var node in nodes)
                await node.ReadyAsync();
        }

        internal Endpoint ChooseEndpoint()
        {
            var node = Random.Shared.Next(nodes.Count);
            return new Endpoint(nodes[node].Client, node + 1);
        }

        internal async Task MakeSynchronousAsync()
        {
            await PostgresServer.ExecuteAsync(Database, $"ALTER SYSTEM SET synchronous_standby_names = '{Standby}'");
            await PostgresServer.ExecuteAsync(Database, "SELECT pg_reload_conf()");
        }

        /// <summary>Waits until every node has checked a session on the present primary.</summary>
        internal async Task<long> CountRestoresAsync()
        {
            foreach (var node in nodes)
                await node.ReadyAsync();
            return await CountAsync("incomplete_restores");
        }

        /// <summary>Waits until commits wait for the standby.</summary>
        internal Task WaitUntilSynchronousAsync() =>
            Eventually.Async(async () => await CountAsync("pg_stat_replication WHERE sync_state = 'sync'") == 1);

        /// <summary>Kills a node, as in the storm, and starts it again.</summary>
        internal async Task RestartNodeAsync(int index)
        {
            await nodes[index].KillAsync();
            await nodes[index].StartAsync();
        }

        internal Task CrashAsync() => primary.CrashAsync();

        internal Task CrashStandbyAsync() => standby.CrashAsync();

        /// <summary>The primary ends too, and the standby, which lacks its last commits, takes its place.</summary>
        internal async Task ReplaceByStandbyAsync()
        {
            await primary.CrashAsync();
            await standby.StartAsync();
            await PromoteAsync();
        }

        /// <summary>
        /// Stops the process that sends to the standby, waits until clients have created 20 more approvals, and then crashes the primary.
        /// </summary>
        internal Task DieWhileTheStandbyLagsAsync() => LoseCommitsAsync(async () =>
        {
            var before = await CountAsync("approval_requests");
            await Eventually.Async(async () => await CountAsync("approval_requests") >= before + 20, because: "nobody creates anything");
        });

        /// <summary>Crashes the primary after the given commits, which the standby never receives. The standby does receive all earlier commits.</summary>
        internal async Task LoseCommitsAsync(Func<Task> commit)
        {
            var position = await CountAsync("pg_stat_replication", "(pg_current_wal_flush_lsn() - '0/0')::bigint");
            await Eventually.Async(async () => await CountAsync($"pg_stat_replication WHERE flush_lsn - '0/0' >= {position}") == 1, because: "the standby does not catch up");
            var sender = (int)await CountAsync("pg_stat_replication", "pid::bigint");
            Processes.Signal("STOP", [sender]);
            await commit();
            // The server ends when one of its processes dies. A stop would wait five seconds for the stopped process.
            Processes.Signal("KILL", [sender]);
            await Eventually.Async(() => !primary.IsRunning, because: "the primary has not ended");
        }

        internal async Task PromoteAsync()
        {
            await standby.PromoteAsync();
            (primary, standby) = (standby, primary);
        }

        private async Task<long> CountAsync(string rows, string value = "count(*)")
        {
            await using var source = NpgsqlDataSource.Create(Database);
#pragma warning disable CA2100 // Constants of this file.
            await using var command = source.CreateCommand($"SELECT {value} FROM {rows}");
#pragma warning restore CA2100
            return (long)(await command.ExecuteScalarAsync())!;
        }
    }
}
