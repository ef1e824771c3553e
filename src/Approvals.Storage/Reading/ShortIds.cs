using Approvals.Application.Reading;

namespace Approvals.Storage.Reading;

internal sealed class ShortIds(SqlDatabase database) : IShortIds
{
    private readonly string sql = $"""
        SELECT id FROM approval_requests WHERE {RequestSql.ShortId(database.Dialect)} = @last AND CAST(id AS text) LIKE @pattern LIMIT 20
        """;

    public async Task<IReadOnlyList<Guid>> FindAsync(string end, CancellationToken cancellationToken) =>
        await database.Lists.QueryAsync(sql, new { last = end[^8..], pattern = "%" + end }, row => row.GetGuid(0), cancellationToken);
}
