using System.Data.Common;
using Approvals.Application.Journal;
using Approvals.Domain.Audit;
using Approvals.Testing;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Support;

public sealed class SqliteFile : Database
{
    private static readonly SqliteTemplate Prepared = new(async path =>
    {
        var options = new DatabaseOptions { ConnectionString = path, TimeLimits = TestTimeLimits.High };
        await using var services = new ServiceCollection().AddStorage(options).BuildServiceProvider();
        await services.GetRequiredService<ISchema>().PrepareAsync(CancellationToken.None);
    });

    private readonly string directory = Directory.CreateTempSubdirectory("approvals-sqlite-").FullName;

    public string Path => System.IO.Path.Combine(directory, "data", "approvals.db");

    /// <summary>A database with the schema and without rows. The constructor creates no file.</summary>
    public static Task<Database> WithSchemaAsync()
    {
        var file = new SqliteFile();
        Prepared.CopyTo(System.IO.Path.GetDirectoryName(file.Path)!);
        return Task.FromResult<Database>(file);
    }

    public override DatabaseOptions Options(int queueCapacity = 8192) =>
        new() { Provider = DatabaseOptions.Sqlite, ConnectionString = Path, QueueCapacity = queueCapacity, TimeLimits = TimeLimits };

    protected override string TablesSql => "SELECT name FROM sqlite_master WHERE type = 'table'";

    protected override DbConnection NewConnection()
    {
        var connection = new SqliteConnection(new SqliteConnectionStringBuilder { DataSource = Path, Pooling = false }.ConnectionString);
        // The triggers of migration 0059 call this function.
        connection.CreateFunction("sha256", (string text) => HashChain.Sha256(text));
        return connection;
    }

    public override async Task<IReadOnlyList<IReadOnlyList<object?>>> QueryAsync(string sql)
    {
        await using var connection = NewConnection();
        await connection.OpenAsync();
        await using var command = connection.CreateCommand();
#pragma warning disable CA2100 // The tests write the SQL themselves, so it has no text from outside.
        command.CommandText = sql;
#pragma warning restore CA2100
        await using var reader = await command.ExecuteReaderAsync();
        return Rows(reader);
    }

    /// <summary>Closing this connection also moves the write-ahead log into the file, if no other connection is open.</summary>
    public async Task<long> RootPageAsync(string table) =>
        (long)(await QueryAsync($"SELECT rootpage FROM sqlite_master WHERE name = '{table}'"))[0][0]!;

    public async Task ZeroRootPageAsync(string table) => SqliteFaults.ZeroPage(Path, await RootPageAsync(table));

    public override async ValueTask DisposeAsync()
    {
        await EndServicesAsync();
        Directory.Delete(directory, recursive: true);
    }
}
