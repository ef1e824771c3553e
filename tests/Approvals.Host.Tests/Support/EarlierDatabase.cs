using System.Data.Common;
using Approvals.Testing;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Approvals.Host.Tests.Support;

internal static class EarlierDatabase
{
    /// <summary>Keeps the rows, but in the schema that the migrations up to <paramref name="version"/> create.</summary>
    /// <param name="database">A connection string, or the path of an SQLite file.</param>
    public static async Task UseSchemaAsync(string provider, string database, int version)
    {
        var settings = database.Contains('=', StringComparison.Ordinal) ? database : $"Data Source={database}";
        await using DbConnection connection = provider == "sqlite"
            ? new SqliteConnection(settings + ";Pooling=false")
            : new NpgsqlConnection(settings + ";Pooling=false");
        await EarlierSchema.ReplaceAsync(connection, version);
    }
}
