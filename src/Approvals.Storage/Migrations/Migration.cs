using System.Data.Common;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Approvals.Application.Journal;
using Approvals.Domain.Search;
using Approvals.Storage.Maintenance;

namespace Approvals.Storage.Migrations;

/// <summary>One numbered step of a schema, embedded as <c>DIALECT/Migrations/NNNN_name.sql</c>.</summary>
internal sealed record Migration(int Version, string Name, string Sql)
{
    private const int RevocationsVersion = 34;

    public string Checksum { get; } = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Sql)));

    public override string ToString() => NameOf(Version, Name);

    /// <summary>Applies the missing migrations. Derived data is rebuilt later, while the service runs.</summary>
    /// <returns>What the database lacked, and what it has from a newer program.</returns>
    public static async Task<SchemaDifference> UpgradeAsync(
        DbConnection connection, SqlDatabase database, Action<long, string>? progress, CancellationToken cancellationToken)
    {
        var dialect = database.Dialect;
        var difference = await CompareAsync(connection, dialect, cancellationToken);
        var isFirstFormat = difference.Missing.Contains(FirstFormat.Name);
        if (isFirstFormat)
            await FirstFormat.SetAsideAsync(connection, dialect, cancellationToken);
        await connection.ExecuteAsync(
            dialect.Either(
                "CREATE TABLE IF NOT EXISTS schema_migrations (version integer PRIMARY KEY, name text NOT NULL, checksum text NOT NULL, applied_at timestamptz NOT NULL)",
                "CREATE TABLE IF NOT EXISTS schema_migrations (version INTEGER PRIMARY KEY, name TEXT NOT NULL, checksum TEXT NOT NULL, applied_at INTEGER NOT NULL) STRICT"),
            null, cancellationToken);
        await ReplicaIdentity.EnsureAsync(connection, dialect, cancellationToken);
        var missing = Of(dialect, "Migrations").Where(migration => difference.Missing.Contains(migration.ToString())).ToList();
        foreach (var migration in missing)
        {
            await migration.ApplyAsync(connection, cancellationToken);
            if (migration.Version == 1)
                await ReplicaIdentity.EnsureAsync(connection, dialect, cancellationToken);
            if (isFirstFormat && migration.Version == FirstFormat.TakenOverAt)
                await FirstFormat.TakeOverAsync(connection, dialect, cancellationToken);
        }

        if (!isFirstFormat && difference.Missing.Count == Of(dialect, "Migrations").Count)
        {
            await connection.ExecuteAsync("DELETE FROM completed_setup", null, cancellationToken);
            if (dialect == SqlDialect.Postgres)
            {
                await RevocationIndex.Index.CreateAsync(connection, cancellationToken);
                await ListIndexes.CreateAsync(connection, cancellationToken);
                await IndexUpgrade.ApplyAsync(connection, dialect, cancellationToken);
            }
        }

        if (isFirstFormat)
        {
            await ReadModel.ReplaceDuringMigrationAsync(connection, dialect, progress ?? ((_, _) => { }), cancellationToken);
            await SearchIndexState.MarkCompleteAsync(connection, cancellationToken);
            await FirstFormat.RefuseVotesAsync(connection, dialect, cancellationToken);
        }

        // Without its index, the check reads the whole audit log. It runs after the index is built,
        // unless the previous server ignored revocations.
        var ignoredRevocations = missing.Exists(migration => migration.Version == RevocationsVersion);
        if (ignoredRevocations || dialect == SqlDialect.Sqlite || await RevocationIndex.Index.IsValidAsync(connection, cancellationToken))
            await LostRevocations.RestoreAsync(connection, cancellationToken);
        await connection.ExecuteAsync(
            """
            UPDATE approval_search_version SET version = @Version
            WHERE version < @Version AND NOT EXISTS (SELECT 1 FROM approval_requests)
            """,
            new { SearchWords.Version }, cancellationToken);
        return difference;
    }

    /// <summary>Takes this step and records it, or does neither. The record comes first, because the step may set <c>compatible_from</c> in it.</summary>
    public Task ApplyAsync(DbConnection connection, CancellationToken cancellationToken) => connection.ExecuteAsync(
        $"""
        INSERT INTO schema_migrations (version, name, checksum, applied_at) VALUES ({Version}, '{Name}', '{Checksum}', clock_timestamp());
        {Sql}
        """,
        null, cancellationToken);

    /// <summary>Compares the steps that the database has with those of this program. Changes nothing.</summary>
    /// <exception cref="SchemaException">This program cannot work with the database.</exception>
    public static async Task<SchemaDifference> CompareAsync(DbConnection connection, SqlDialect dialect, CancellationToken cancellationToken)
    {
        var known = Of(dialect, "Migrations");
        var tables = await connection.QueryAsync(
            dialect.Either("SELECT 1 WHERE to_regclass('schema_migrations') IS NOT NULL", "SELECT 1 FROM sqlite_master WHERE name = 'schema_migrations'"),
            null, row => row.GetInt32(0), cancellationToken);
        var applied = tables.Count == 0 ? [] : await connection.QueryAsync(
            $"SELECT version, name, checksum FROM schema_migrations WHERE version <> {RetirementMark.Version} ORDER BY version",
            null, row => (Version: row.GetInt32(0), Name: row.GetString(1), Checksum: row.GetString(2)), cancellationToken);
        if (FirstFormat.Has(dialect, applied.Select(step => step.Checksum)))
            return new SchemaDifference([FirstFormat.Name, .. known.Select(migration => migration.ToString())], []);
        // Checked first, because databases from before the first release also have greater numbers than this program, and no newer program takes them.
        if (known.FirstOrDefault(migration => applied.Any(step => step.Version == migration.Version && step.Checksum != migration.Checksum)) is { } other)
        {
            throw new SchemaException(
                $"The database cannot be upgraded because its migration {other.Version:0000} ({other.Name}) differs from the one in this server version. Set "
                + "Database:ConnectionString to a new database, and export any data you need with the version that created the old one.");
        }

        var newer = applied.Where(step => step.Version > known[^1].Version).Select(step => NameOf(step.Version, step.Name)).ToList();
        if (newer.Count > 0)
            await RefuseIncompatibleAsync(connection, known[^1].Version, cancellationToken);
        var missing = known.ExceptBy(applied.Select(step => step.Version), migration => migration.Version);
        return new SchemaDifference([.. missing.Select(migration => migration.ToString())], newer)
        {
            IsDatabaseNew = applied.Count == 0,
            Retirement = tables.Count == 0 ? null : await RetirementMark.ReadAsync(connection, cancellationToken),
        };
    }

    /// <summary>Reverts the steps after a version, the newest first. That version can then start, and no earlier one.</summary>
    /// <exception cref="SchemaException">The service runs, or one of them cannot be taken back. Then nothing was changed.</exception>
    /// <exception cref="DataLossException">The rollback would lose data, and <paramref name="allowDataLoss"/> is false.</exception>
    public static async Task<IReadOnlyList<string>> RevertAsync(ISchema schema, SqlDatabase database, int version, bool allowDataLoss, CancellationToken cancellationToken)
    {
        if (version < RollbackPlan.PreviousSchema)
        {
            throw new SchemaException(
                $"This version can return only to version {RollbackPlan.PreviousRelease}. Nothing was changed. "
                + $"Run 'db migrate --to {RollbackPlan.PreviousSchema}' with this version, "
                + $"and then 'db migrate --to {version}' with version {RollbackPlan.PreviousRelease}.");
        }

        var difference = await schema.CompareAsync(cancellationToken);
        RetirementMark.Refuse(difference);
        if (difference.Missing.Contains(FirstFormat.Name))
            throw new SchemaException("There is nothing to roll back. The database uses the first format, and none of this version's migrations have been applied.");
        await database.ClaimAsync(cancellationToken);
        var known = Of(database.Dialect, "Undo").ToDictionary(step => step.Version);
        return await database.Unlimited.TransactionAsync<IReadOnlyList<string>>(
            async connection =>
            {
                var steps = await connection.QueryAsync(
                    "SELECT version FROM schema_migrations WHERE version > @version ORDER BY version DESC", new { version }, row => row.GetInt32(0), cancellationToken);
                if (steps.FirstOrDefault(step => !known.ContainsKey(step)) is > 0 and var unknown)
                    throw new SchemaException($"Migration {unknown:0000} is unknown to this server version. Roll it back with the version that applied it.");
                if (!allowDataLoss && await DeclaredLoss.CountAsync(connection, steps.Select(step => known[step]), cancellationToken) is { Count: > 0 } losses)
                    throw new DataLossException(losses);
                foreach (var step in steps)
                {
                    await connection.ExecuteAsync(
                        $"{known[step].Sql};\nDELETE FROM schema_migrations WHERE version = {step}", null, cancellationToken);
                }

                // The data may use any feature that remains. Every row is marked, so that this holds after a further rollback too.
                if (steps.Count > 0)
                    await connection.ExecuteAsync("UPDATE schema_migrations SET compatible_from = version", null, cancellationToken);
                return [.. steps.Select(step => known[step].ToString())];
            },
            cancellationToken);
    }

    /// <param name="folder"><c>Migrations</c>, or <c>Undo</c> for the steps that take them back.</param>
    public static IReadOnlyList<Migration> Of(SqlDialect dialect, string folder)
    {
        var prefix = $"Approvals.Storage.{dialect.Either("Postgres", "Sqlite")}.{folder}.";
        return [.. typeof(Migration).Assembly.GetManifestResourceNames().Where(name => name.StartsWith(prefix, StringComparison.Ordinal))
            .Select(name => (File: name[prefix.Length..^".sql".Length], Sql: EmbeddedSql.Read(name)))
            // Line ends depend on the checkout, the checksum must not.
            .Select(step => new Migration(int.Parse(step.File[..4], CultureInfo.InvariantCulture), step.File[5..], step.Sql.ReplaceLineEndings("\n")))
            .OrderBy(migration => migration.Version)];
    }

    /// <summary>An older program works with a newer schema unless a migration says otherwise, so that nodes can restart during an upgrade.</summary>
    private static async Task RefuseIncompatibleAsync(DbConnection connection, int known, CancellationToken cancellationToken)
    {
        var incompatible = await connection.QueryAsync(
            $"""
            SELECT version, name, compatible_from FROM schema_migrations
            WHERE compatible_from > @known AND version <> {RetirementMark.Version} ORDER BY compatible_from DESC, version LIMIT 1
            """,
            new { known }, row => (Name: NameOf(row.GetInt32(0), row.GetString(1)), Needed: row.GetInt32(2)), cancellationToken);
        if (incompatible is [var (name, needed)])
            throw new SchemaException($"The database has migration {name}, which requires schema version {needed} or later, but this server supports only {known}. Upgrade the server.");
    }

    private static string NameOf(int version, string name) => $"{version:0000}_{name}";
}
