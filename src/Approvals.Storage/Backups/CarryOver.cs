using System.Collections.Frozen;
using System.Data.Common;
using System.Net.Sockets;
using Approvals.Application.Journal;
using Approvals.Application.Restores;
using Approvals.Storage.Holds;
using Approvals.Storage.Migrations;
using Approvals.Storage.Postgres;
using Approvals.Storage.Restores;
using Approvals.Storage.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Storage.Backups;

/// <summary>Records a restore, and applies the restrictions of the previous database. It can be repeated.</summary>
/// <param name="openStorage">Creates the storage services of a database, which this class then disposes.</param>
public sealed class CarryOver(Func<DatabaseOptions, IServiceProvider> openStorage)
{
    private const string Everything = RestrictionCarryOver.Everything;
    private const int PageSize = 2_000;

    /// <summary>A delivery that was being sent during the backup would delay later ones, such as a revocation.</summary>
    private const string ExpireLeases = """
        UPDATE approval_notifications SET lease_until = clock_timestamp(), next_attempt_at = clock_timestamp()
        WHERE status = 'pending' AND lease_until > clock_timestamp()
        """;

    /// <summary>True to ignore the previous database.</summary>
    public bool OnlyRecords { get; init; }

    /// <param name="restored">No server may be using it. Its schema is brought up to date.</param>
    /// <param name="previous">A file name or connection string for the same provider. Null only records the restore.</param>
    /// <param name="earlierFiles">The SQLite files that earlier restores replaced. They never complete a restore.</param>
    public async Task<CarryOverResult> RunAsync(
        DatabaseOptions restored, string? previous, IEnumerable<string> earlierFiles, Action<long, string> progress,
        CancellationToken cancellationToken)
    {
        previous = OnlyRecords ? null : previous;
        var services = openStorage(restored);
        await using var lifetime = (IAsyncDisposable)services;
        await services.GetRequiredService<IRestoredSchema>().PrepareForRestoreAsync(progress, cancellationToken);
        var database = services.GetRequiredService<SqlDatabase>();
        if (await LiveNodes.FindAsync(database, cancellationToken) is { } node)
            throw new SchemaException($"Node {node} is still using this database. Stop all nodes, and try again.");
        var (opened, failure) = await OpenAsync(restored, previous, cancellationToken);
        await using var connection = opened;
        if (connection is NpgsqlConnection && await PreviousPostgres.IsSameAsync(connection, database, cancellationToken))
            throw new InvalidOperationException("--from names the configured database. Configure the restored one, and name the old one.");

        var continuity = connection is null
            ? null
            : await Continuity.BeginAsync(new PreviousDatabase(connection), database, cancellationToken);

        var rows = new RestoreRows(database.Dialect);
        var wasDetected = await database.Requests.ReadAsync(
            session => RestoreRows.NeedsReviewAsync(session, cancellationToken), cancellationToken);

        // From here on, any failure leaves the restore incomplete.
        await database.Requests.TransactionAsync(
            async session =>
            {
                await RetirementMark.RemoveAsync(session, cancellationToken);
                await rows.StartAsync(session, cancellationToken);
            },
            cancellationToken);
        await database.Unlimited.ExecuteAsync(ExpireLeases, null, cancellationToken);
        var result = continuity is null
            ? WithoutPrevious(failure)
            : await CarryOverAsync(continuity, earlierFiles, services, progress, cancellationToken);
        // A wrong --from can be corrected. On SQLite, another attempt starts from the backup again.
        var canBeCorrected = previous is not null && database is PostgresDatabase;
        // Once nodes have run on a rewound database, no other database continues it.
        var isFinal = !canBeCorrected || (wasDetected && result.WasRead);
        await database.Unlimited.TransactionAsync(
            session => result.IsComplete
                ? rows.CompleteAsync(session, result.Carried, cancellationToken)
                : RestoreRows.LeaveIncompleteAsync(session, isFinal, cancellationToken),
            cancellationToken);
        // The recorded restore covers whatever happened in a copy of the file.
        if (restored.SqliteFile is { } file)
            File.Delete(SqliteFiles.MoveMarkerOf(file));
        return result with { CanBeCorrected = !result.IsComplete && !isFinal };
    }

    /// <summary>Confirms a restore that running nodes have recorded. Approvals that were decided since then stay valid.</summary>
    /// <returns>False if no node is running, or if there is nothing to confirm. Nothing was changed then.</returns>
    public async Task<bool> TryReviewAsync(DatabaseOptions restored, CancellationToken cancellationToken)
    {
        if (restored.Provider != DatabaseOptions.Postgres)
            return false;
        var services = openStorage(restored);
        await using var lifetime = (IAsyncDisposable)services;
        if ((await services.GetRequiredService<ISchema>().CompareAsync(cancellationToken)).Missing.Count > 0)
            return false;
        var database = services.GetRequiredService<SqlDatabase>();
        if (await services.GetRequiredService<IRestores>().FindUnreviewedAsync(cancellationToken) is null)
            return false;
        return await LiveNodes.FindAsync(database, cancellationToken) is not null && await database.Requests.TransactionAsync(
            session => new RestoreRows(database.Dialect).ReviewAsync(session, cancellationToken), cancellationToken);
    }

    /// <param name="failure">Null if no previous database was named.</param>
    private static CarryOverResult WithoutPrevious(string? failure) => new(FrozenDictionary<string, int>.Empty, Unreadable: [], Lost: null)
    {
        Doubt = failure,
        Retirement = failure is null ? null : new RetirementResult("it cannot be opened"),
    };

    private static async Task<(DbConnection? Connection, string? Failure)> OpenAsync(
        DatabaseOptions restored, string? previous, CancellationToken cancellationToken)
    {
        if (previous is null)
            return (null, null);
        try
        {
            var isFile = restored.Provider == DatabaseOptions.Sqlite;
            return (isFile ? SqliteFiles.OpenAtRest(previous) : await PreviousPostgres.OpenAsync(previous, cancellationToken), null);
        }
        catch (Exception failure) when (failure is DbException or SocketException)
        {
            return (null, $"The previous database cannot be opened: {failure.Message.TrimEnd('.')}.");
        }
    }

    /// <summary>A database that does not continue the backup is read too, because its restrictions still apply.</summary>
    private static async Task<CarryOverResult> CarryOverAsync(
        Continuity continuity, IEnumerable<string> earlierFiles, IServiceProvider services, Action<long, string> progress,
        CancellationToken cancellationToken)
    {
        var previous = continuity.Previous;
        var restored = services.GetRequiredService<SqlDatabase>();
        if (restored is PostgresDatabase)
            await PreviousPostgres.RefuseIfInUseAsync(previous, cancellationToken);
        var restrictions = new RestrictionCarryOver(services, progress);
        // A server that was started after the loss has created an empty database, which knows nothing about the backup.
        if (!await restrictions.IsSameInstallationAsync(previous, cancellationToken))
        {
            var unmarked = new RetirementResult("it was not recognized as this installation's database");
            return new CarryOverResult(restrictions.Carried, [Everything], Lost: null) { Retirement = unmarked };
        }

        // The mark comes before the reads, so that no node can add a restriction after them. A SQLite file is locked instead.
        RetirementResult? retirement = null;
        if (restored is PostgresDatabase)
        {
            var attempts = await PreviousPostgres.ReadAttemptsAsync(restored, cancellationToken);
            var successor = services.GetRequiredService<DatabaseOptions>().Locate();
            retirement = await previous.RetireAsync(successor, attempts[0], cancellationToken);
        }

        var doubt = await continuity.FindDoubtAsync(progress, cancellationToken);
        var requests = await restrictions.ApplyAsync(previous, cancellationToken);
        if (doubt is not null)
            await restrictions.ApplyFilesAsync(earlierFiles, cancellationToken);
        var lost = await ListLostAsync(previous, restored, requests, cancellationToken);
        var runs = await LostRuns.FindAsync(restored, cancellationToken);
        return new CarryOverResult(restrictions.Carried, previous.Unreadable, lost.WithLostRuns(runs))
        {
            Doubt = doubt,
            Retirement = retirement,
            LostRuns = runs,
        };
    }

    private static async Task<RedoList> ListLostAsync(
        PreviousDatabase previous, SqlDatabase restored, RequestCarryOver requests, CancellationToken cancellationToken)
    {
        const string Restrictions = """
            'key.revoked', 'agent.stopped', 'account.deactivated', 'user.deactivated', 'user.deleted', 'group.member-removed',
            'person.signed-out', 'person.erased', 'request.erased',
            'database.restored', 'database.restore-reviewed', 'database.reactivated',
            'settings.changed', 'freeze.started', 'freeze.scheduled', 'passkey.added', 'passkey.removed', 'password.changed'
            """;
        (string, IReadOnlyList<string>)[] tasks =
        [
            ("These changes are lost. Repeat those that you still need:",
                await MissingAsync(
                    "admin_log", "hash", "type || ' ' || coalesce(subject, '')",
                    $"type NOT LIKE 'policy.%' AND type NOT IN ({Restrictions}) AND NOT {FreezeChanges.IsLiftOfRemovalSql}")),
            ("These signing keys are lost. If they replaced a compromised key, rotate again:",
                await MissingAsync("signing_keys", "key_id", "key_id", "true")),
            ("These requests were approved, but no use was recorded. They are pending again:", requests.PendingAgain),
            ("These requests were approved after the backup, and are cancelled so that they cannot run twice:", requests.Cancelled),
            ("These requests are lost. Ask their requesters to create the pending ones again:",
                await MissingAsync("approval_requests", "id", "id || ' (' || status || ', ' || requester || ')'", "true")),
        ];
        return new RedoList([.. tasks.Where(task => task.Item2.Count > 0)], []);

        async Task<List<string>> MissingAsync(string table, string key, string text, string condition)
        {
            var missing = new List<string>();
            if (!await previous.HasTableAsync(Everything, table, cancellationToken))
                return missing;
            var rows = previous.StreamAsync(table, $"SELECT {key}, {text} FROM {table} WHERE {condition}", cancellationToken);
            await foreach (var page in rows.Chunk(PageSize).WithCancellation(cancellationToken))
            {
                object values = page[0][0] is Guid
                    ? new { keys = Array.ConvertAll(page, row => (Guid)row[0]!) }
                    : new { keys = Array.ConvertAll(page, row => $"{row[0]}") };
                var sql = $"SELECT {key} FROM {table} WHERE {key} {restored.Dialect.In("@keys")}";
                var present = await restored.Unlimited.QueryAsync(sql, values, row => row.GetValue(0), cancellationToken);
                missing.AddRange(page.ExceptBy(present, row => row[0]).Select(row => $"{row[1]}"));
            }

            return [.. missing.Distinct(StringComparer.Ordinal)];
        }
    }
}
