using System.Security.Cryptography;
using System.Text;

namespace Approvals.Domain.Audit;

/// <summary>Makes the hash chain of one approval: the hash of a row covers the hash of the row before and its own record.</summary>
public static class HashChain
{
    private const int MaxOnStack = 4096;

    /// <summary>Stands for the hash before the first row.</summary>
    public static string Genesis { get; } = new('0', 64);

    /// <summary>Lower-case hex SHA-256 of the text in UTF-8.</summary>
    public static string Sha256(string text) => Sha256(default, text);

    /// <summary>Makes the journal rows for new events.</summary>
    /// <param name="head">Hash of the newest row; empty for a new approval.</param>
    /// <param name="salt">Returns a new random text for each payload.</param>
    public static IReadOnlyList<JournalRow> Seal(string head, IReadOnlyList<RecordedEvent> events, Func<string> salt)
    {
        var rows = new List<JournalRow>(events.Count);
        var previous = head.Length == 0 ? Genesis : head;
        foreach (var recorded in events)
        {
            var payload = EventCodec.WritePayload(recorded, salt());
            var record = EventCodec.WriteRecord(recorded, Sha256(payload));
            var hash = Sha256(previous, record);
            rows.Add(new JournalRow
            {
                Version = recorded.Version,
                Type = EventTypes.NameOf(recorded.Event),
                At = recorded.At,
                Payload = payload,
                Record = record,
                PrevHash = previous,
                Hash = hash,
                IdempotencyKey = recorded.Key?.Scope,
            });
            previous = hash;
        }

        return rows;
    }

    /// <summary>Hashes two texts as if they were one, without copies on the heap.</summary>
    private static string Sha256(ReadOnlySpan<char> first, ReadOnlySpan<char> second)
    {
        var size = Encoding.UTF8.GetByteCount(first) + Encoding.UTF8.GetByteCount(second);
        var bytes = size <= MaxOnStack ? stackalloc byte[size] : new byte[size];
        Encoding.UTF8.GetBytes(second, bytes[Encoding.UTF8.GetBytes(first, bytes)..]);
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(bytes, hash);
        return Convert.ToHexStringLower(hash);
    }
}
