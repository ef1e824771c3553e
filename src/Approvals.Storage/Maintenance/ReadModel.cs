using System.Data.Common;
using Approvals.Application.Audit;
using Approvals.Application.Journal;
using Approvals.Storage.Audit;
using Approvals.Storage.Journal;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Maintenance;

/// <summary>
/// Computes the tables that follow from the journal (state, inbox, votes, timers, allowances, holds, words and tags), and compares or replaces their rows. Approvals that
/// were erased stay as they are, because the journal does not know their content any more.
/// </summary>
public static class ReadModel
{
    private const int PageSize = 1_000;

    private delegate Task<IReadOnlyList<StoredChain>> ChainLoader(IReadOnlyList<ChainOutline> outlines, CancellationToken cancellationToken);

    /// <param name="services">The storage services of the database, and an <see cref="IJournalRowReader"/>.</param>
    /// <param name="isCheck">True: only compares; the service may run. False: also replaces what is different, in one transaction.</param>
    /// <param name="report">Called for each approval with a difference.</param>
    /// <param name="progress">Called often, with a number and what it counts.</param>
    /// <exception cref="SchemaException">The service runs, and this is not a check.</exception>
    public static async Task<ReadModelResult> RunAsync(
        IServiceProvider services, bool isCheck, Action<ReadModelDifference> report, Action<long, string> progress, CancellationToken cancellationToken)
    {
        var schema = await services.GetRequiredService<ISchema>().CompareAsync(cancellationToken);
        if (!isCheck && schema.Retirement is { } retirement)
            throw new SchemaException(retirement.Refusal);
        if (schema.IsDatabaseNew)
            throw new SchemaException(SchemaDifference.NotFound);
        if (!schema.IsNone)
            throw new SchemaException("The database schema does not match this server version. Run 'db migrate' first, or use the newer server version if the schema is newer.");
        var database = services.GetRequiredService<SqlDatabase>();
        var chains = new ChainReader(database, services.GetRequiredService<IJournalRowReader>());
        Task<Batch> ReadPageAsync(DbConnection connection, Guid after) => ReadAsync(connection, database.Dialect, chains.LoadAsync, after, isCheck, cancellationToken);
        if (isCheck)
        {
            // A snapshot for each batch, because PostgreSQL keeps every row that was deleted since the oldest one was taken.
            return await EachAsync(after => database.SnapshotAsync(connection => ReadPageAsync(connection, after), cancellationToken), report, progress);
        }

        await database.ClaimAsync(cancellationToken);
        return await database.Unlimited.TransactionAsync(
            async connection =>
            {
                // A node that starts meanwhile must neither write nor be overwritten.
                await connection.ExecuteAsync(database.Dialect.Either("LOCK TABLE approval_requests, approval_audit_log IN EXCLUSIVE MODE", "SELECT 1"), null, cancellationToken);
                var result = await EachAsync(after => ReadPageAsync(connection, after), report, progress);
                await SearchIndexState.MarkCompleteAsync(connection, cancellationToken);
                return result;
            },
            cancellationToken);
    }

    /// <summary>
    /// Replaces the rows that differ, in the transaction of a migration. It reads the journal table directly, because other connections cannot see the
    /// uncommitted rows.
    /// </summary>
    internal static Task<ReadModelResult> ReplaceDuringMigrationAsync(
        DbConnection connection, SqlDialect dialect, Action<long, string> progress, CancellationToken cancellationToken)
    {
        return EachAsync(after => ReadAsync(connection, dialect, LoadAsync, after, isCheck: false, cancellationToken), _ => { }, progress);

        async Task<IReadOnlyList<StoredChain>> LoadAsync(IReadOnlyList<ChainOutline> outlines, CancellationToken token)
        {
            var rows = await JournalRows.ReadAsync(connection, dialect, [.. outlines.Select(outline => outline.Chain.ApprovalId)], token);
            return [.. outlines.Select(outline => outline.Chain with { Rows = [.. rows[outline.Chain.ApprovalId]] })];
        }
    }

    private static async Task<ReadModelResult> EachAsync(Func<Guid, Task<Batch>> read, Action<ReadModelDifference> report, Action<long, string> progress)
    {
        var total = new ReadModelResult(0, 0, 0);
        for (Guid? after = Guid.Empty; after is { } start;)
        {
            var batch = await read(start);
            foreach (var difference in batch.Differences)
                report(difference);
            total = total.Add(batch.Counts);
            after = batch.Last;
            progress(total.Approvals, "approvals compared");
        }

        return total;
    }

    /// <summary>Compares the next approvals, and replaces their rows unless it is only a check.</summary>
    private static async Task<Batch> ReadAsync(
        DbConnection connection, SqlDialect dialect, ChainLoader load, Guid after, bool isCheck, CancellationToken cancellationToken)
    {
        var (outlines, last) = await new ChainIndex(connection, dialect).PageAsync(after, PageSize, cancellationToken);
        var chains = await load(outlines, cancellationToken);
        var entries = new List<PendingEntry>();
        var differences = new List<ReadModelDifference>();
        var erased = 0;
        foreach (var chain in chains)
        {
            var derivation = Derive(chain);
            if (derivation.Entry is { } entry)
                entries.Add(new PendingEntry(entry, CancellationToken.None));
            else if (derivation.Fault is { } fault)
                differences.Add(new ReadModelDifference(chain.ApprovalId, [$"journal ({fault})"]));
            else
                erased++;
        }

        var unverified = differences.Count;
        Guid[] verified = [.. chains.Select(chain => chain.ApprovalId).Except(differences.Select(found => found.ApprovalId))];
        var outdated = isCheck ? await RemoveOutdatedAsync(connection, dialect, entries, cancellationToken) : 0;
        var found = isCheck
            ? await CheckAsync(connection, dialect, entries, cancellationToken)
            : await ReplaceAsync(connection, dialect, entries, verified, cancellationToken);
        differences.AddRange(found.Select(tables => new ReadModelDifference(tables.Key.Entry.Id, [.. tables.Select(table => table.Name)])));
        return new Batch(differences, new ReadModelResult(chains.Count, differences.Count, erased, unverified, outdated), last);
    }

    /// <summary>The stored version and hash are not required to match, because they are among the values that a rebuild repairs.</summary>
    private static Derivation Derive(StoredChain chain)
    {
        if (chain.UnreadableVersion is { } version)
            return new Derivation(null, $"version {version} cannot be read through the akka_journal view");
        var derivation = Derivation.Of(chain.ApprovalId, chain.Rows, head: null);
        var isLost = derivation is { Entry: null, Fault: null } && chain.Head is null;
        return isLost ? new Derivation(null, "The request was erased, and its state is missing.") : derivation;
    }

    /// <summary>Removes the entries that the background rebuild has yet to write, because their differences are not faults.</summary>
    /// <returns>The number of removed entries.</returns>
    private static async Task<int> RemoveOutdatedAsync(
        DbConnection connection, SqlDialect dialect, List<PendingEntry> entries, CancellationToken cancellationToken)
    {
        var heads = await connection.QueryAsync(
            $"SELECT r.head_hash FROM approval_requests r WHERE r.id {dialect.In("@ids")} AND {OutdatedRequests.Condition}",
            new { ids = entries.Select(pending => pending.Entry.Id).ToArray() }, row => row.GetString(0), cancellationToken);
        // The background rebuild does not repair a request that is at another point of its hash chain.
        var repairable = heads.ToHashSet(StringComparer.Ordinal);
        return entries.RemoveAll(pending => repairable.Contains(pending.Entry.After.HeadHash));
    }

    /// <summary>Leaves out the search index while it is being rebuilt.</summary>
    private static async Task<ILookup<PendingEntry, EntryTable>> CheckAsync(
        DbConnection connection, SqlDialect dialect, List<PendingEntry> entries, CancellationToken cancellationToken)
    {
        var lacksWords = await SearchIndexState.IsIncompleteAsync(connection, cancellationToken);
        var tables = lacksWords ? ReadModelTables.WithoutWords(dialect) : ReadModelTables.All(dialect);
        return await tables.CompareAsync(connection, entries, cancellationToken);
    }

    private static async Task<ILookup<PendingEntry, EntryTable>> ReplaceAsync(
        DbConnection connection, SqlDialect dialect, List<PendingEntry> entries, Guid[] verified, CancellationToken cancellationToken)
    {
        var tables = ReadModelTables.All(dialect);
        var found = await tables.CompareAsync(connection, entries, cancellationToken);
        await tables.WriteAsync(connection, found, cancellationToken);
        await OutdatedRequests.RemoveAsync(connection, dialect, verified, cancellationToken);
        return found;
    }

    /// <param name="Last">After which the next batch begins; null for the last batch.</param>
    private sealed record Batch(IReadOnlyList<ReadModelDifference> Differences, ReadModelResult Counts, Guid? Last);
}
