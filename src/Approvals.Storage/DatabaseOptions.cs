using Approvals.Application;
using Approvals.Application.Journal;
using Approvals.Storage.Sqlite;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Approvals.Storage;

/// <summary>The section <c>Database</c>. It has no ToString, because a connection string may contain a password.</summary>
public sealed class DatabaseOptions
{
    public const string Sqlite = "sqlite";

    public const string Postgres = "postgres";

    /// <summary><c>sqlite</c> or <c>postgres</c>.</summary>
    public string Provider { get; init; } = Sqlite;

    /// <summary>For SQLite, a connection string or only the path of the file.</summary>
    public string ConnectionString { get; init; } = "Data Source=data/approvals.db";

    /// <summary>
    /// The number of connections that commit batches on PostgreSQL, each one batch at a time. They share one queue, and entries of one approval are
    /// never committed at the same time. With a second connection the batches are smaller, so each entry costs the server more, but the server also
    /// works while answers are sent.
    /// </summary>
    public int WriterConnections { get; init; } = 1;

    /// <summary>The full path of the database; null unless the provider is SQLite.</summary>
    public string? SqliteFile => Provider != Sqlite ? null : Path.GetFullPath(ConnectionString.Contains('=', StringComparison.Ordinal)
        ? new SqliteConnectionStringBuilder(ConnectionString).DataSource
        : ConnectionString);

    /// <summary>True if the storage keeps commits without PostgreSQL's <c>fsync</c> and <c>full_page_writes</c>.</summary>
    public bool DurableStorage { get; init; }

    /// <summary>True if the SQLite file is missing or empty, and no restore has moved it.</summary>
    public bool IsFileMissing() =>
        SqliteFile is { } file && SqliteFiles.IsMissingOrEmpty(file) && !Directory.Exists(SqliteFiles.RestoreFolderOf(file));

    public DatabaseLocation Locate()
    {
        if (SqliteFile is { } file)
            return new DatabaseLocation(Provider, $"the SQLite file {file}");

        var settings = new NpgsqlConnectionStringBuilder(ConnectionString);
        var port = settings.Port == NpgsqlConnection.DefaultPort ? "" : $":{settings.Port}";
        return new DatabaseLocation(Provider, $"the PostgreSQL database {settings.Database ?? settings.Username} on {settings.Host}{port}");
    }

    /// <summary>Maximum number of entries in one batch.</summary>
    public int BatchSize { get; init; } = 256;

    /// <summary>Maximum number of entries that wait for a batch. Further callers are asked to come back later.</summary>
    public int QueueCapacity { get; init; } = 8192;

    /// <summary>For tests: scales the time limits for connections, statements, locks and the commit queue.</summary>
    public TimeLimits TimeLimits { get; init; } = TimeLimits.Standard;
}
