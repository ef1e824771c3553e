using System.Runtime.Serialization;
using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using Akka.Actor;
using Akka.Serialization;
using Approvals.Domain.Audit;

namespace Approvals.Actors.Audit;

/// <summary>Reads the <c>message</c> column of the <c>akka_journal</c> view. Nothing is written in this format.</summary>
internal sealed class JournalRowSerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
{
    /// <summary>The value of the view's <c>manifest</c> column.</summary>
    public const string RowManifest = "journal-row.1";

    /// <summary>The value of the view's <c>identifier</c> column.</summary>
    public override int Identifier => 1302;

    public override string Manifest(object o) => RowManifest;

    public override byte[] ToBinary(object obj) => throw new NotSupportedException("The akka_journal view is read-only.");

    /// <exception cref="SerializationException">The message is not a journal row.</exception>
    public override object FromBinary(byte[] bytes, string manifest)
    {
        try
        {
            // SQLite accepts invalid UTF-8. Replacement characters let the verifier report which column was modified.
            using var document = JsonDocument.Parse(Utf8.IsValid(bytes) ? bytes : Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(bytes)));
            var row = document.RootElement;
            return new JournalRow
            {
                Version = row.GetProperty("version").GetInt32(),
                Type = row.GetProperty("type").GetString()!,
                At = DateTimeOffset.FromUnixTimeMilliseconds(row.GetProperty("at").GetInt64()),
                Payload = row.GetProperty("payload").GetString(),
                Record = row.GetProperty("record").GetString()!,
                PrevHash = row.GetProperty("prevHash").GetString()!,
                Hash = row.GetProperty("hash").GetString()!,
                IdempotencyKey = row.GetProperty("idempotencyKey").GetString(),
            };
        }
        catch (Exception invalid) when (invalid is JsonException or KeyNotFoundException or InvalidOperationException or FormatException or ArgumentOutOfRangeException)
        {
            throw new SerializationException("The message is not a journal row.", invalid);
        }
    }
}
