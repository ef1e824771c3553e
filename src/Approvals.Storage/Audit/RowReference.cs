using System.Data.Common;
using Approvals.Domain.Audit;

namespace Approvals.Storage.Audit;

/// <summary>Locates a row of the journal table and identifies its content.</summary>
/// <param name="At">The exact time, which PostgreSQL's view rounds to milliseconds.</param>
/// <param name="Digest">A hash of the row's text columns, so that a redefined view cannot hide a change to the table.</param>
internal sealed record RowReference(long Position, int Version, DateTimeOffset At, string Digest)
{
    private const string Content = "type || '|' || prev_hash || '|' || hash || '|' || record || coalesce('|' || payload, '')";

    public static string Columns(SqlDialect dialect) =>
        "position, version, at, " + dialect.Either($"encode(sha256(convert_to({Content}, 'UTF8')), 'hex')", $"sha256({Content})");

    /// <summary>Reads a result row that starts with <see cref="Columns"/>.</summary>
    public static RowReference Read(DbDataReader row) => new(row.GetInt64(0), row.GetInt32(1), row.Time(2), row.GetString(3));

    public static string DigestOf(JournalRow row) =>
        HashChain.Sha256($"{row.Type}|{row.PrevHash}|{row.Hash}|{row.Record}{(row.Payload is null ? "" : "|")}{row.Payload}");
}
