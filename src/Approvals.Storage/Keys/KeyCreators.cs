using System.Data.Common;
using Approvals.Application.Keys;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Principals;

namespace Approvals.Storage.Keys;

internal sealed class KeyCreators(SqlDatabase database) : IKeyCreators
{
    public Task<IReadOnlyList<KeyCreator>> OfKeyAsync(Guid id, CancellationToken cancellationToken) =>
        ReadAsync("id = @id", new { id }, cancellationToken);

    public Task<IReadOnlyList<KeyCreator>> OfServiceAsync(Principal service, DateTimeOffset? at, CancellationToken cancellationToken) =>
        at is { } limit
            ? ReadAsync("name = @name AND created_at <= @limit", new { name = service.Name, limit }, cancellationToken)
            : ReadAsync("name = @name", new { name = service.Name }, cancellationToken);

    /// <summary>Returns null for a creator who was erased.</summary>
    private static KeyCreator? CreatorOf(DbDataReader row) =>
        Principal.TryParse(row.TextOrNull(0), out var name) && name != PersonEraser.Placeholder ? new KeyCreator(name, row.Time(1)) : null;

    private async Task<IReadOnlyList<KeyCreator>> ReadAsync(string condition, object values, CancellationToken cancellationToken)
    {
        var rows = await database.Requests.QueryAsync(
            $"""
            SELECT created_by, max(created_at) FROM api_keys WHERE {condition} GROUP BY created_by
            UNION ALL SELECT owner, max(created_at) FROM api_keys WHERE {condition} AND owner IS NOT NULL GROUP BY owner
            """,
            values, CreatorOf, cancellationToken);
        return [.. rows.OfType<KeyCreator>()];
    }
}
