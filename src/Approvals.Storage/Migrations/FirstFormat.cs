using System.Data.Common;
using Approvals.Application.Journal;
using Approvals.Domain.Audit;

namespace Approvals.Storage.Migrations;

/// <summary>
/// The first format of the database, which had other migrations, 0001 to 0009. Its journal has the rows of today's. So its tables are set aside, today's
/// migrations make theirs, what was stored is copied, and the read model is computed from the journal.
/// </summary>
internal static class FirstFormat
{
    /// <summary>Stands before the migrations that such a database lacks, which are all of today's.</summary>
    public const string Name = "0000_first_format";

    /// <summary>The migration after which the rows are copied, into the tables as they are then. Later migrations change them as in every database.</summary>
    public const int TakenOverAt = 14;

    /// <param name="checksums">Those of the migrations that the database has, in their order.</param>
    public static bool Has(SqlDialect dialect, IEnumerable<string> checksums) => HashChain.Sha256(string.Join('\n', checksums)) == dialect.Either(
        "d32ba1f3a0afe4d4aaacf023577523ae9f1849ebe280492b2a0125f0fc808a40", "388b537153ec0b65ef1dd08eaeb4c7b0879121e4c9f54a3aad2c4c4ed543c783");

    /// <summary>For PostgreSQL. On SQLite the lock of the file keeps others away.</summary>
    /// <exception cref="JournalUnavailableException">Nodes of the first version run.</exception>
    public static async Task ClaimAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        // The lock keeps a node from starting meanwhile.
        var nodes = await connection.QueryAsync(
            """
            LOCK TABLE cluster_nodes, approval_requests IN ACCESS EXCLUSIVE MODE;
            SELECT id FROM cluster_nodes WHERE state <> 'gone' AND heartbeat_at > clock_timestamp() - interval '10 seconds' ORDER BY id
            """,
            null, row => row.GetString(0), cancellationToken);
        if (nodes.Count > 0)
            throw new JournalUnavailableException($"Nodes of the first version are still using this database ({string.Join(", ", nodes)}). Stop them all so that the data can be migrated to the new format.");
    }

    public static Task SetAsideAsync(DbConnection connection, SqlDialect dialect, CancellationToken cancellationToken) =>
        connection.ExecuteAsync(Read(dialect, "set_aside"), null, cancellationToken);

    public static Task TakeOverAsync(DbConnection connection, SqlDialect dialect, CancellationToken cancellationToken) =>
        connection.ExecuteAsync(Read(dialect, "take_over"), null, cancellationToken);

    /// <summary>
    /// A node of the first version that was suspended during the migration would go on writing votes, without their hash. Its state has the comments in it,
    /// which today's never has. Its other writes about approvals name columns that do not exist any more. On SQLite no second process can write.
    /// </summary>
    public static Task RefuseVotesAsync(DbConnection connection, SqlDialect dialect, CancellationToken cancellationToken) => connection.ExecuteAsync(
        dialect.Either("""ALTER TABLE approval_requests ADD CONSTRAINT approval_requests_refuse_first_format CHECK (state NOT LIKE '%"comments":[%') NOT VALID""", "SELECT 1"),
        null, cancellationToken);

    private static string Read(SqlDialect dialect, string name) => EmbeddedSql.Read($"Approvals.Storage.{dialect.Either("Postgres", "Sqlite")}.FirstFormat.{name}.sql");
}
