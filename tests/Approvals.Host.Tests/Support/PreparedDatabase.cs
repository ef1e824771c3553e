using Approvals.Application.Journal;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Support;

/// <summary>New databases that already have the schema, because a copy costs less than the migrations.</summary>
internal static class PreparedDatabase
{
    private static readonly DatabaseTemplate Template = new(connectionString => MigrateAsync(DatabaseOptions.Postgres, connectionString));

    private static readonly Lazy<byte[]> SqliteFile = new(() => Task.Run(CreateSqliteFileAsync).GetAwaiter().GetResult());

    /// <returns>The connection string.</returns>
    public static Task<string> OnPostgresAsync() => Template.CopyAsync();

    /// <returns>The connection string.</returns>
    public static string OnSqlite(string directory)
    {
        var file = Path.Combine(directory, "approvals.db");
        File.WriteAllBytes(file, SqliteFile.Value);
        return $"Data Source={file}";
    }

    private static async Task<byte[]> CreateSqliteFileAsync()
    {
        var directory = Directory.CreateTempSubdirectory("approvals-template-");
        var file = Path.Combine(directory.FullName, "approvals.db");
        await MigrateAsync(DatabaseOptions.Sqlite, $"Data Source={file}");
        File.Exists(file + "-wal").ShouldBeFalse("a copy would lack the commits in the WAL");
        var bytes = await File.ReadAllBytesAsync(file);
        directory.Delete(recursive: true);
        return bytes;
    }

    private static async Task MigrateAsync(string provider, string connectionString)
    {
        var options = new DatabaseOptions { Provider = provider, ConnectionString = connectionString, TimeLimits = TestTimeLimits.High };
        await using var storage = new ServiceCollection().AddStorage(options).BuildServiceProvider();
        await storage.GetRequiredService<ISchema>().PrepareAsync(default);
    }
}
