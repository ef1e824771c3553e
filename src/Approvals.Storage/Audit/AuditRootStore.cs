using Approvals.Application.Audit;
using Approvals.Domain.Audit;

namespace Approvals.Storage.Audit;

internal sealed class AuditRootStore(SqlDatabase database, TimeProvider time) : IAuditRootStore
{
    public int PageSize { get; init; } = 10_000;

    public Task<IReadOnlyList<SignedRoot>> AllAsync(CancellationToken cancellationToken) => database.Background.QueryAsync(
        "SELECT number, signed FROM audit_roots ORDER BY number", null, row => new SignedRoot(row.GetInt32(0), row.GetString(1)), cancellationToken);

    public Task<SignedRoot?> NewestAsync(CancellationToken cancellationToken) => database.Background.QuerySingleOrDefaultAsync(
        "SELECT number, signed FROM audit_roots ORDER BY number DESC LIMIT 1", null, row => new SignedRoot(row.GetInt32(0), row.GetString(1)), cancellationToken);

    public Task AddAsync(SignedRoot root, CancellationToken cancellationToken) => database.Background.ExecuteAsync(
        "INSERT INTO audit_roots (number, signed) VALUES (@Number, @Text) ON CONFLICT (number) DO NOTHING", root, cancellationToken);

    public async Task<long> SettledPositionAsync(CancellationToken cancellationToken)
    {
        var position = await database.Background.QuerySingleOrDefaultAsync(
            "SELECT coalesce(max(position), 0) FROM approval_audit_log", null, row => row.GetInt64(0), cancellationToken);
        // SQLite has one writer, so positions become visible in their order.
        if (database.Dialect == SqlDialect.Sqlite)
            return position;
        // A transaction that holds a lower position began before this number was taken, which is a moment after the position was read.
        var limit = await database.Background.QuerySingleOrDefaultAsync("SELECT pg_current_xact_id()", null, row => row.GetFieldValue<ulong>(0), cancellationToken);
        while (await database.Background.QuerySingleOrDefaultAsync("SELECT pg_snapshot_xmin(pg_current_snapshot())", null, row => row.GetFieldValue<ulong>(0), cancellationToken) <= limit)
            await Task.Delay(TimeSpan.FromMilliseconds(50), time, cancellationToken);
        return position;
    }

    public async Task<IReadOnlyDictionary<long, (int Approvals, string Root)>> ComputeAsync(
        IReadOnlyCollection<long> positions, Action<long> progress, CancellationToken cancellationToken)
    {
        var (roots, last, count) = (new MerkleRoots(positions), positions.DefaultIfEmpty().Max(), 0L);
        await new AuditFrontierStore(database) { PageSize = PageSize }.ReadLeavesAsync(long.MinValue, last, last, Add, cancellationToken);
        progress(count);
        return roots.Complete();

        void Add(IReadOnlyList<(long Position, string Text)> leaf)
        {
            roots.Add(leaf);
            if (++count % PageSize == 0)
                progress(count);
        }
    }

    public async Task ReadRowsAsync(long after, long upTo, Action<KnownRow> take, CancellationToken cancellationToken)
    {
        while (true)
        {
            var rows = await database.Unlimited.QueryAsync(
                "SELECT position, approval_id, version, hash FROM approval_audit_log WHERE position > @after AND position <= @upTo ORDER BY position LIMIT @PageSize",
                new { after, upTo, PageSize }, row => (Position: row.GetInt64(0), Row: new KnownRow(row.GetGuid(1), row.GetInt32(2), row.GetString(3))), cancellationToken);
            foreach (var row in rows)
                take(row.Row);
            if (rows.Count < PageSize)
                return;
            after = rows[^1].Position;
        }
    }
}
