using System.Data.Common;
using Approvals.Application.Reading;
using Approvals.Domain.Principals;
using Approvals.Domain.Search;

namespace Approvals.Storage.Reading;

/// <summary>
/// Fills a page without scanning the history, in the same way on both databases. Neither planner knows how many approvals match a word or
/// are visible to a reader, so this class reads a limited part of each index, and checks only the best candidates.
/// </summary>
internal sealed class ListSearch(DbConnection connection, Caller reader, ListPage page, CancellationToken cancellationToken)
{
    /// <summary>The number of candidates that a step checks for each row that is still missing, or compared with the step before.</summary>
    private const int Growth = 4;

    private const int Steps = 3;
    private const int SmallestWindow = 64;

    /// <summary>A word, tag or voter with up to this many approvals is always looked up through its index.</summary>
    private const int SmallSet = 2000;

    /// <summary>Up to this many pending approvals are checked one by one.</summary>
    private const int FewPending = 1000;

    private readonly ListDialect dialect = new(connection);

    public async Task PendingAsync(PendingFilter filter)
    {
        await AddPendingAsync(filter);
        if (await FindShortIdAsync(filter.Words, filter.Only) is { } ids)
            await AddPendingAsync(filter with { Words = [], Only = ids });
    }

    public async Task HistoryAsync(HistoryFilter filter)
    {
        await AddHistoryAsync(filter);
        if (await FindShortIdAsync(filter.Words, filter.Only) is { } ids)
            await AddHistoryAsync(filter with { Words = [], Only = ids });
    }

    /// <summary>A word that matches no text can be a short ID. Text comes first, because a commit hash looks the same.</summary>
    private async Task<IReadOnlyList<Guid>?> FindShortIdAsync(IReadOnlyList<string> words, IReadOnlyList<Guid>? only)
    {
        if (!page.IsEmpty || words.Count != 1 || !SearchWords.IsShortId(words[0]))
            return null;
        var ids = await ShortIds.FindAsync(connection, dialect.Sql, words[0], cancellationToken);
        return only is null ? ids : [.. ids.Intersect(only)];
    }

    private async Task AddPendingAsync(PendingFilter filter)
    {
        var named = await NamedRequesters.FindAsync(connection, dialect.Sql, filter.Words, cancellationToken);
        var ranges = ApprovalLists.Pending(dialect, reader, filter, named);
        if (ranges.Count == 0)
            return;
        var filters = ranges[0].Filters;
        var needsSet = filters.Ids is null && filters.Sets.Count > 0 && await AreManyPendingAsync();
        var candidates = needsSet ? await FindSetAsync(filters, SmallSet) : null;
        foreach (var range in ranges)
        {
            await AddAsync(candidates is null ? range.Page(page) : range.PageAmong(candidates, isSorted: false, page));
            if (page.IsFull)
                return;
        }
    }

    private async Task AddHistoryAsync(HistoryFilter filter)
    {
        var named = await NamedRequesters.FindAsync(connection, dialect.Sql, filter.Words, cancellationToken);
        var list = ApprovalLists.History(dialect, reader, filter, named);
        var indexes = new HistoryIndexes(dialect, reader, filter);
        var hasChoice = list.Filters.Ids is null && (list.Filters.Sets.Count > 0 || indexes.NarrowsTheList);
        var size = Math.Max(SmallestWindow, Growth * page.Missing);
        if (hasChoice && !list.Filters.HasSlowSet && await TryAddSetAsync(list, size))
            return;
        for (var step = 1; hasChoice && step <= Steps; step++, size *= Growth)
        {
            var window = await SparsestWindowAsync(indexes, size, filter.Sort);
            var missingBefore = page.Missing;
            await AddAsync(list.PageAmong([.. window.Select(key => key.Id)], isSorted: true, page));
            if (page.IsFull || window.Count < size)
                return;

            filter = filter with { After = window[^1] };
            list = ApprovalLists.History(dialect, reader, filter, named);
            indexes = new HistoryIndexes(dialect, reader, filter);
            // If this step has filled half of the page, the next one is cheaper than a slow set.
            var skipsSets = list.Filters.HasSlowSet && step < Steps && missingBefore - page.Missing >= page.Missing;
            if (!skipsSets && await TryAddSetAsync(list, Math.Max(SmallSet, 2 * Growth * size)))
                return;
        }

        // No index is selective. One statement reads the rest, so that the time limit of a statement applies.
        await AddAsync(list.Page(page));
    }

    /// <summary>Completes the page from a set that has at most <paramref name="most"/> entries. Returns false if there is none.</summary>
    private async Task<bool> TryAddSetAsync(ListBuilder list, int most)
    {
        if (await FindSetAsync(list.Filters, most) is not { } candidates)
            return false;
        await AddAsync(list.PageAmong(candidates, isSorted: false, page));
        return true;
    }

    /// <summary>The next entries of the index that ends first, or else of the index in which they cover the longest time.</summary>
    private async Task<IReadOnlyList<PageKey>> SparsestWindowAsync(HistoryIndexes indexes, int size, HistorySort sort)
    {
        List<IReadOnlyList<PageKey>> windows = [];
        foreach (var index in indexes.All)
        {
            var (sql, parameters) = index.Keys(size);
            var window = await connection.QueryAsync(
                sql, parameters, row => new PageKey(row.Time(1), null, row.GetGuid(0)), cancellationToken);
            if (window.Count < size)
                return window;
            windows.Add(window);
        }

        return sort == HistorySort.Oldest ? windows.MaxBy(window => window[^1].Time)! : windows.MinBy(window => window[^1].Time)!;
    }

    /// <summary>The IDs of the first set that has at most <paramref name="most"/> entries; null if every set is larger.</summary>
    private async Task<HashSet<Guid>?> FindSetAsync(SqlConditions filters, int most)
    {
        filters.Parameters.Add("setLimit", most + 1);
        foreach (var set in filters.Sets)
        {
            var ids = await connection.QueryAsync($"{set} LIMIT @setLimit", filters.Parameters, row => row.GetGuid(0), cancellationToken);
            if (ids.Count <= most)
                return [.. ids];
        }

        return null;
    }

    private async Task<bool> AreManyPendingAsync()
    {
        var beyond = await connection.QueryAsync(
            $"SELECT 1 FROM approval_requests WHERE status = 'pending' ORDER BY deadline, id LIMIT 1 OFFSET {FewPending}",
            null, row => row.GetInt32(0), cancellationToken);
        return beyond.Count > 0;
    }

    private Task AddAsync(ListQuery query) =>
        page.AddAsync(connection.StreamAsync(query.Sql, query.Parameters, query.Read, cancellationToken));
}
