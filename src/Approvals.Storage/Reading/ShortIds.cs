using System.Data.Common;
using Approvals.Application.Reading;

namespace Approvals.Storage.Reading;

internal sealed class ShortIds(SqlDatabase database) : IShortIds
{
    /// <summary>The last eight digits of <c>id</c>, with the same expression as in the index <c>approval_requests_short_id</c>.</summary>
    public static string LastDigits(SqlDialect dialect) => dialect.Either(@"right(CAST(id AS text), 8) COLLATE ""C""", "substr(id, -8)");

    public static Task<IReadOnlyList<Guid>> FindAsync(DbConnection connection, SqlDialect dialect, string end, CancellationToken token) =>
        connection.QueryAsync(
            $"SELECT id FROM approval_requests WHERE {LastDigits(dialect)} = @last AND CAST(id AS text) LIKE @pattern LIMIT 20",
            new { last = end[^8..], pattern = "%" + end }, row => row.GetGuid(0), token);

    public Task<IReadOnlyList<Guid>> FindAsync(string end, CancellationToken cancellationToken) =>
        database.Lists.ReadAsync(connection => FindAsync(connection, database.Dialect, end, cancellationToken), cancellationToken);
}
