namespace Approvals.Host.Tests.Commands;

/// <summary>
/// Combines the counts of identical requests. An item's cost is its median, because a few requests coincide with work that depends on
/// time, such as opening a session or counting the backlog.
/// </summary>
internal sealed class CostReport
{
    private readonly List<IReadOnlyDictionary<CostItem, long>> requests = [];

    private IEnumerable<CostItem> Items => requests.SelectMany(request => request.Keys).Distinct()
        .OrderBy(item => item.Kind, StringComparer.Ordinal).ThenBy(item => item.Name, StringComparer.Ordinal);

    public void Add(IReadOnlyDictionary<CostItem, long> request) => requests.Add(request);

    /// <summary>The totals, and then the items of each kind.</summary>
    public IReadOnlyList<string> Lines()
    {
        var kinds = Items.Where(item => MedianOf(item) > 0).GroupBy(item => item.Kind, StringComparer.Ordinal).ToList();
        List<string> lines = ["One create, two votes and a wait on PostgreSQL. See \"Cost budget\" in bench/README.md.", ""];
        lines.AddRange(kinds.Select(kind => $"{kind.Sum(MedianOf),3} {kind.Key} in total"));
        foreach (var kind in kinds)
        {
            lines.Add("");
            lines.AddRange(kind.Select(item => $"{MedianOf(item),3} {item.Kind}: {item.Name}"));
        }

        return lines;
    }

    /// <summary>The work of all requests together that the medians omit.</summary>
    public IReadOnlyList<(CostItem Item, long Count)> Occasional() =>
        [.. Items.Select(item => (Item: item, Count: ExcessOf(item))).Where(cost => cost.Count > 0)];

    private long ExcessOf(CostItem item) => CountsOf(item).Sum() - MedianOf(item) * requests.Count;

    private long MedianOf(CostItem item) => CountsOf(item).Order().ElementAt(requests.Count / 2);

    private IEnumerable<long> CountsOf(CostItem item) => requests.Select(request => request.GetValueOrDefault(item));
}
