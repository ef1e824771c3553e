using Dapper;

namespace Approvals.Storage.Reading;

/// <summary>Builds a list from streams, each of which reads an index in the order of the list. A page has the first rows of all of them, each approval once.</summary>
internal sealed class ListBuilder(ListDialect dialect, SortOrder order, KeysetRange range, SqlConditions filters)
{
    private readonly List<string> streams = [];

    /// <summary>Conditions on <c>approval_assignees a</c>, each with its AND and a stream of its own, for an index that is sorted only within such a part.</summary>
    public IReadOnlyList<string> Parts { get; init; } = [""];

    /// <summary>Adds rows of <c>approval_assignees</c>. The condition refers to them as <c>a</c>.</summary>
    public ListBuilder Assigned(IReadOnlyList<string> principals, string condition)
    {
        if (principals.Count == 0)
            return this;
        var join = filters.IsEmpty ? "" : "JOIN approval_requests r ON r.id = a.approval_id";
        streams.Add(dialect.ForEach(principals, Parts, filters.Parameters, (select, assigned) => $"""
            {select} a.approval_id AS id, {order.Columns("a")}
            FROM approval_assignees a {join}
            WHERE {assigned} AND {condition}{range.Condition("a", "approval_id")}{filters}
            ORDER BY {order.OrderBy("a", "approval_id")} LIMIT @limit
            """));
        return this;
    }

    /// <summary>Adds rows of <c>approval_requests</c>. The condition refers to them as <c>r</c>.</summary>
    public ListBuilder Requests(string condition)
    {
        streams.Add($"""
            SELECT * FROM (
              SELECT r.id, {order.Columns("r")}
              FROM approval_requests r
              WHERE {condition}{range.Condition("r", "id")}{filters}
              ORDER BY {order.OrderBy("r", "id")} LIMIT @limit) requested
            """);
        return this;
    }

    /// <summary>The query that counts the approvals. Each stream stops after <paramref name="limit"/> rows.</summary>
    public (string Sql, DynamicParameters Parameters) Count(int limit)
    {
        filters.Parameters.Add("limit", limit);
        return ($"SELECT count(DISTINCT found.id) FROM ({string.Join("\nUNION ALL\n", streams)}) found", filters.Parameters);
    }

    /// <summary>The query of the rows that the page still needs.</summary>
    public ListQuery Page(ListPage page)
    {
        filters.Parameters.Add("limit", page.Missing);
        filters.Parameters.Add("maxSize", page.Left);
        filters.Parameters.Add("afterTime", range.After?.Time);
        filters.Parameters.Add("afterId", range.After?.Id);
        filters.Parameters.Add("afterPriority", (int?)range.After?.Priority);
        var rows = $"""
            FROM (
              SELECT DISTINCT found.id, {order.Columns("found")}
              FROM (
            {string.Join("\nUNION ALL\n", streams)}
              ) found
              ORDER BY {order.OrderBy("found", "id")} LIMIT @limit) page
            JOIN approval_requests r ON r.id = page.id
            """;
        return new ListQuery(
            dialect.Sql.Either(
                // PostgreSQL sends every row of a result, also those that nobody reads, so it has to end the result by itself. The second row always comes, because
                // it shows that there is a next page.
                postgres: $"""
                SELECT * FROM (
                  SELECT {ListQuery.Columns}, page.{order.Key}, row_number() OVER page_order AS place,
                    sum(octet_length(r.request) + octet_length(r.state)) OVER (page_order ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS size_before
                  {rows}
                  WINDOW page_order AS (ORDER BY {order.OrderBy("page", "id")})) sized
                WHERE place <= 2 OR size_before <= @maxSize ORDER BY place
                """,
                sqlite: $"SELECT {ListQuery.Columns}, page.{order.Key} {rows} ORDER BY {order.OrderBy("page", "id")}"),
            filters.Parameters, order);
    }
}
