using System.Data.Common;
using System.Globalization;
using Approvals.Testing;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Approvals.Cluster.Tests.Support;

/// <summary>A database and its nodes, with a working directory that is deleted at the end.</summary>
internal sealed class NodesOnDatabase : IAsyncDisposable
{
    private readonly List<HostProcess> nodes = [];
    private readonly Dictionary<string, string> settings;

    private NodesOnDatabase(Dictionary<string, string> settings) => this.settings = settings;

    public string Directory { get; } = System.IO.Directory.CreateTempSubdirectory("approvals-site-").FullName;

    /// <summary>The database file if the provider is SQLite.</summary>
    public string SqliteFile => Path.Combine(Directory, "data", "approvals.db");

    /// <summary>The connection string if the provider is PostgreSQL; otherwise null.</summary>
    public string? PostgresDatabase => settings.GetValueOrDefault("Database__ConnectionString");

    /// <inheritdoc cref="HostProcess.Launcher"/>
    public IReadOnlyList<string> Launcher { get; set; } = [];

    /// <summary>The server that new nodes run.</summary>
    public string Assembly { get; set; } = TestedPrograms.Server;

    public static NodesOnDatabase Sqlite() => new(new(StringComparer.Ordinal) { ["Database__Provider"] = "sqlite" });

    /// <param name="server">The PostgreSQL server; null for the server that all tests share.</param>
    public static async Task<NodesOnDatabase> PostgresAsync(PostgresServer? server = null) => new(new(StringComparer.Ordinal)
    {
        ["Database__Provider"] = "postgres",
        ["Database__ConnectionString"] = await (server?.CreateDatabaseAsync() ?? SharedPostgres.CreateDatabaseAsync()),
    });

    public static async Task<NodesOnDatabase> OnAsync(string provider, PostgresServer? server = null) =>
        provider == "sqlite" ? Sqlite() : await PostgresAsync(server);

    public async Task<HostProcess> StartNodeAsync(params (string Key, string Value)[] more)
    {
        var all = new Dictionary<string, string>(settings, StringComparer.Ordinal)
        {
            ["Auth__Jwt__SigningKey"] = Tokens.SigningKey,
            // Without an API key, the first start prints a new one, but these tests check the output.
            ["Auth__ApiKeys__0__Key"] = "ak_of_nobody_in_these_tests",
            ["Auth__ApiKeys__0__Name"] = "nobody",
            ["ASPNETCORE_ENVIRONMENT"] = "Production",
            ["Cluster__DrainDelay"] = "0",
            ["Approvals__DefaultTimeout"] = "1h",
        };
        foreach (var (key, value) in more)
            all[key] = value;
        var node = new HostProcess(Directory, all) { Launcher = Launcher, Assembly = Assembly };
        nodes.Add(node);
        await node.StartAsync();
        return node;
    }

    /// <summary>The values of all rows, as text.</summary>
    public async Task<List<string>> ReadAsync(string sql)
    {
        await using DbConnection connection = PostgresDatabase is { } postgres ? new NpgsqlConnection(postgres + ";Pooling=false") : new SqliteConnection($"Data Source={SqliteFile};Mode=ReadOnly;Pooling=False");
        await connection.OpenAsync();
        await using var command = connection.CreateCommand();
#pragma warning disable CA2100 // The statements are those of tests.
        command.CommandText = sql;
#pragma warning restore CA2100
        await using var reader = await command.ExecuteReaderAsync();
        var values = new List<string>();
        while (await reader.ReadAsync())
            values.AddRange(Enumerable.Range(0, reader.FieldCount).Select(column => TextOf(reader.GetValue(column))));
        return values;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in nodes)
            await node.DisposeAsync();
        System.IO.Directory.Delete(Directory, recursive: true);
    }

    private static string TextOf(object value) => value switch
    {
        byte[] bytes => System.Text.Encoding.UTF8.GetString(bytes),
        Array items => string.Join(' ', items.Cast<object>()),
        _ => Convert.ToString(value, CultureInfo.InvariantCulture)!,
    };
}
