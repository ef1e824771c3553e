using System.Runtime.CompilerServices;
using Approvals.Cluster.Tests.Load;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Npgsql;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.DatabaseFailures;

/// <summary>Faults of PostgreSQL under two nodes. No acknowledged write is lost, and the service recovers soon after the end of each fault.</summary>
[Collection("Two nodes")]
public sealed class DatabaseTroubleTests(TwoNodes shared, ITestOutputHelper output) : IAsyncLifetime
{
    private readonly TestCluster cluster = shared.Cluster;

    public Task InitializeAsync() => cluster.MendAsync();

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task Database_stop_loses_nothing()
    {
        await RunFaultAsync(cluster.Server.StopAsync, cluster.Server.StartAsync);
    }

    [Fact]
    public async Task Database_crash_loses_nothing()
    {
        await RunFaultAsync(cluster.Server.CrashAndRestartAsync, () => Task.CompletedTask);
    }

    [Fact]
    public async Task Database_hang_loses_nothing()
    {
        var processes = Processes.WithChildren(cluster.Server.ProcessId);
        await RunFaultAsync(Now(() => Processes.Signal("STOP", processes)), Now(() => Processes.Signal("CONT", processes)));
    }

    [Fact]
    public async Task Database_in_read_only_mode_loses_nothing()
    {
        await RunFaultAsync(
            () => SetAsync(cluster.Server, "ALTER SYSTEM SET default_transaction_read_only = on"),
            () => SetAsync(cluster.Server, "ALTER SYSTEM RESET default_transaction_read_only"));
    }

    [Fact]
    public async Task Database_with_a_full_disk_loses_nothing()
    {
        await RunFaultAsync(
            Now(shared.Disk.Fill),
            async () =>
            {
                shared.Disk.Free();
                // PostgreSQL ends when it cannot write its log, so it is started again.
                if (!cluster.Server.IsRunning)
                    await cluster.Server.StartAsync();
            });
    }

    [Fact]
    public async Task Database_without_free_connections_loses_nothing()
    {
        await using var exhaustion = new ConnectionExhaustion(cluster.Server.ConnectionString("postgres"), cluster.Nodes);
        await RunFaultAsync(exhaustion.TakeAllAsync, () => exhaustion.DisposeAsync().AsTask());
    }

    [Fact]
    public async Task Database_connection_lost_at_COMMIT_loses_nothing()
    {
        await RunFaultAsync(() => CutAtCommitAsync(cluster.Server), () => SetAsync(cluster.Server, "ALTER SYSTEM RESET synchronous_standby_names"));
    }

    [Fact]
    public async Task Database_without_its_synchronous_standby_loses_nothing()
    {
        await RunFaultAsync(
            () => SetAsync(cluster.Server, "ALTER SYSTEM SET synchronous_standby_names = 'nobody'"),
            () => SetAsync(cluster.Server, "ALTER SYSTEM RESET synchronous_standby_names"));
    }

    /// <summary>
    /// Ends three connections during COMMIT. The commit is already in the log of the server, which waits for a standby that does not exist. So the
    /// transaction is committed, but the client gets no response.
    /// </summary>
    private static async Task CutAtCommitAsync(PostgresServer server)
    {
        await SetAsync(server, "ALTER SYSTEM SET synchronous_standby_names = 'nobody'");
        await using var source = NpgsqlDataSource.Create(server.ConnectionString("postgres"));
        for (var cut = 0; cut < 3;)
        {
            await using var command = source.CreateCommand(
                "SELECT count(*) FILTER (WHERE pg_terminate_backend(pid)) FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
            cut += (int)(long)(await command.ExecuteScalarAsync())!;
        }
    }

    private static async Task SetAsync(PostgresServer server, string sql)
    {
        await PostgresServer.ExecuteAsync(server.ConnectionString("postgres"), sql);
        await PostgresServer.ExecuteAsync(server.ConnectionString("postgres"), "SELECT pg_reload_conf()");
    }

    private static Func<Task> Now(Action action) => () =>
    {
        action();
        return Task.CompletedTask;
    };

    private async Task RunFaultAsync(Func<Task> causeFault, Func<Task> endFault, [CallerMemberName] string testName = "")
    {
        using var run = new FaultRun(cluster.HistoryFile, cluster.ChooseEndpoint, output.WriteLine, testName);
        (await run.RunAsync(causeFault, endFault, cluster.ReadContentAsync)).ShouldBeEmpty();
    }
}
