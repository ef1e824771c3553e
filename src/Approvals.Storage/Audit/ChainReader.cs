using System.Runtime.CompilerServices;
using Approvals.Application.Audit;
using Approvals.Domain.Audit;

namespace Approvals.Storage.Audit;

/// <summary>Lists a page of approvals with <see cref="ChainIndex"/>, then reads their rows with an <see cref="IJournalRowReader"/>.</summary>
internal sealed class ChainReader(SqlDatabase database, IJournalRowReader journal) : IChainReader
{
    /// <summary>The approximate number of journal rows in memory at a time.</summary>
    public int PageSize { get; init; } = 2_000;

    /// <remarks>Each page has its own snapshot, because PostgreSQL keeps deleted rows for as long as an older snapshot exists, which slows down the queues.</remarks>
    public async IAsyncEnumerable<StoredChain> ReadAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var stray = await QueryAsync(index => index.FindStrayAsync(PageSize, cancellationToken), cancellationToken);
        foreach (var chain in await LoadAsync(stray, cancellationToken))
            yield return chain;
        for (Guid? after = Guid.Empty; after is { } start;)
        {
            (var outlines, after) = await QueryAsync(index => index.PageAsync(start, PageSize, cancellationToken), cancellationToken);
            foreach (var chain in await LoadAsync(outlines, cancellationToken))
                yield return chain;
        }
    }

    public async Task<StoredChain?> FindAsync(Guid id, CancellationToken cancellationToken) =>
        (await LoadAsync(await QueryAsync(index => index.FindAsync([id], cancellationToken), cancellationToken), cancellationToken)).SingleOrDefault();

    public async Task<IReadOnlyDictionary<(Guid ApprovalId, int Version), string>> HashesAsync(
        IReadOnlyCollection<Guid> approvalIds, CancellationToken cancellationToken) => (await database.Unlimited.QueryAsync(
        $"SELECT approval_id, version, hash FROM approval_audit_log WHERE approval_id {database.Dialect.In("@ids")}", new { ids = approvalIds.ToArray() },
        row => KeyValuePair.Create((row.GetGuid(0), row.GetInt32(1)), row.GetString(2)), cancellationToken)).ToDictionary();

    /// <summary>Reads the rows that the outlines refer to.</summary>
    /// <remarks>
    /// The rows are read after the outlines' snapshot. Only an erasure changes a committed row, and it also appends an event, so a chain that has
    /// changed rows and has grown is read again.
    /// </remarks>
    public async Task<IReadOnlyList<StoredChain>> LoadAsync(IReadOnlyList<ChainOutline> outlines, CancellationToken cancellationToken)
    {
        var read = await journal.ReadAsync(outlines.SelectMany(outline => outline.Rows).Select(row => row.Position).ToHashSet(), cancellationToken);
        var rows = read.ToLookup(row => (row.Version, RowReference.DigestOf(row)));
        var chains = outlines.Select(outline => Fill(outline, rows)).ToList();
        var incompleteLengths = outlines.Where((_, i) => chains[i] is { UnreadableVersion: not null, Head: not null })
            .ToDictionary(outline => outline.Chain.ApprovalId, outline => outline.Rows.Count);
        if (incompleteLengths.Count == 0)
            return chains;

        var current = await QueryAsync(index => index.FindAsync([.. incompleteLengths.Keys], cancellationToken), cancellationToken);
        var grown = await LoadAsync([.. current.Where(outline => outline.Rows.Count > incompleteLengths[outline.Chain.ApprovalId])], cancellationToken);
        var reloaded = grown.ToDictionary(chain => chain.ApprovalId);
        return [.. chains.Select(chain => reloaded.GetValueOrDefault(chain.ApprovalId, chain))];
    }

    private static StoredChain Fill(ChainOutline outline, ILookup<(int Version, string Digest), JournalRow> rows) => outline.Chain with
    {
        Rows = [.. outline.Rows.SelectMany(reference => rows[(reference.Version, reference.Digest)].Take(1).Select(row => row with { At = reference.At }))],
        UnreadableVersion = outline.Rows.FirstOrDefault(reference => !rows.Contains((reference.Version, reference.Digest)))?.Version,
    };

    private Task<T> QueryAsync<T>(Func<ChainIndex, Task<T>> query, CancellationToken cancellationToken) =>
        database.SnapshotAsync(connection => query(new ChainIndex(connection, database.Dialect)), cancellationToken);
}
