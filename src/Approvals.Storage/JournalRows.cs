using System.Data;
using System.Data.Common;
using Approvals.Domain.Audit;

namespace Approvals.Storage;

/// <summary>Reads whole rows of the journal.</summary>
internal static class JournalRows
{
    public const string Columns = "version, type, at, payload, record, prev_hash, hash, idempotency_key";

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
