using System.Data;
using System.Data.Common;
using Approvals.Domain.Audit;

namespace Approvals.Storage;

/// <summary>Reads whole rows of the journal.</summary>
internal static class JournalRows
{
    public const string Columns = "version, type, at, payload, record, prev_hash, hash, idempotency_key";

    /// <summary>The rows of each request, in the order of versions.</summary>
    public static async Task<ILookup<Guid, JournalRow>> ReadAsync(
        DbConnection connection, SqlDialect dialect, Guid[] ids, CancellationToken cancellationToken)
    {
        var rows = await connection.QueryAsync(
            $"SELECT approval_id, {Columns} FROM approval_audit_log WHERE approval_id {dialect.In("@ids")} ORDER BY approval_id, version",
            new { ids }, row => (Id: row.GetGuid(0), Row: Read(row)), cancellationToken);
        return rows.ToLookup(found => found.Id, found => found.Row);
    }

    public static JournalRow Read(DbDataReader row) => new()
    {
        Version = row.GetInt32("version"),
        Type = row.GetString("type"),
        At = row.Time("at"),
        Payload = row.TextOrNull("payload"),
        Record = row.GetString("record"),
        PrevHash = row.GetString("prev_hash"),
        Hash = row.GetString("hash"),
        IdempotencyKey = row.TextOrNull("idempotency_key"),
    };
}
