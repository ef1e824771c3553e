using System.Runtime.CompilerServices;
using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Load;
using Approvals.Cluster.Tests.Support;
using Microsoft.Data.Sqlite;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.DatabaseFailures;

/// <summary>Faults of one node and of its SQLite file. No acknowledged write is lost, and nothing is stored twice.</summary>
/// <remarks>All tests use the same node, one after the other.</remarks>
public sealed class SqliteTroubleTests(SqliteTroubleTests.SharedNode shared, ITestOutputHelper output) : IClassFixture<SqliteTroubleTests.SharedNode>, IAsyncLifetime
{
    public Task InitializeAsync() => shared.Node.EnsureStartedAsync();

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task Database_with_a_full_disk_loses_nothing()
    {
        await RunFaultAsync(Now(shared.Disk.Fill), Now(shared.Disk.Free));
    }

    [Fact]
    public async Task Database_locked_by_another_connection_loses_nothing()
    {
        using var intruder = new SqliteConnection($"Data Source={shared.File};Pooling=False");
        intruder.Open();
        await RunFaultAsync(Now(() => Run(intruder, "BEGIN IMMEDIATE")), Now(() => Run(intruder, "ROLLBACK")));
    }

    [Fact]
    public async Task Kill_under_load_loses_no_acknowledged_write_and_stores_nothing_twice()
    {
        await RunFaultAsync(shared.Node.KillAsync, shared.Node.StartAsync, "kill");
    }

    private static void Run(SqliteConnection connection, string sql)
    {
        using var command = connection.CreateCommand();
#pragma warning disable CA2100 // Constants of this file.
        command.CommandText = sql;
#pragma warning restore CA2100
        command.ExecuteNonQuery();
    }

    private static Func<Task> Now(Action action) => () => Task.Run(action);

    private async Task RunFaultAsync(Func<Task> causeFault, Func<Task> endFault, [CallerMemberName] string name = "")
    {
        using var run = new FaultRun(shared.HistoryFile, () => new Endpoint(shared.Node.Client, 1), output.WriteLine, name);
        (await run.RunAsync(causeFault, endFault, () => DatabaseContent.ReadSqliteAsync(shared.File))).ShouldBeEmpty();
    }

    public sealed class SharedNode : IAsyncLifetime
    {
        private readonly NodesOnDatabase site = NodesOnDatabase.Sqlite();

        internal SmallDisk Disk { get; } = new(megabytes: 64);

        internal HostProcess Node { get; private set; } = null!;

        internal string File => Path.Combine(Disk.Path, "approvals.db");

        internal string HistoryFile => Path.Combine(site.Directory, "history.jsonl");

        public async Task InitializeAsync() => Node = await site.StartNodeAsync(("Database__ConnectionString", File));

        public async Task DisposeAsync()
        {
            await site.DisposeAsync();
            Disk.Dispose();
        }
    }
}
