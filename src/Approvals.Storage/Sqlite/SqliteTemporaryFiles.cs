using Dapper;
using Microsoft.Data.Sqlite;

namespace Approvals.Storage.Sqlite;

/// <summary>The files that SQLite creates for large sorts, statement journals and <c>VACUUM</c>.</summary>
public static class SqliteTemporaryFiles
{
    /// <summary>Sets the folder for every connection of this process. No other connection may be in use.</summary>
    /// <remarks>SQLite also reads <c>TMPDIR</c>, but native code does not see the variables that .NET sets.</remarks>
    public static void StoreIn(string folder)
    {
        using var connection = SqliteFiles.Open(":memory:", SqliteOpenMode.Memory);
        connection.Execute($"PRAGMA temp_store_directory = '{folder.Replace("'", "''", StringComparison.Ordinal)}'");
    }
}
