using System.Text.Json;
using Approvals.Domain.Json;

namespace Approvals.Domain.Audit;

/// <summary>Verifies the administration log entry by entry. Only a signed root can show that its newest entries were removed.</summary>
/// <param name="after">The entry before the first one to verify. Null to start at the beginning.</param>
public sealed class AdminChainCheck((long Position, string Hash)? after = null)
{
    /// <summary>The hashes of the payloads that differ from their records, until an erasure accounts for them.</summary>
    private readonly SortedDictionary<long, string> rewritten = [];

    private string? fault;

    /// <summary>The position of the last intact entry.</summary>
    public long Position { get; private set; } = after?.Position ?? 0;

    /// <summary>The hash of the last intact entry.</summary>
    public string Hash { get; private set; } = after?.Hash ?? HashChain.Genesis;

    /// <summary>Reads the next entry.</summary>
    public void Add(AdminRow row)
    {
        fault ??= Read(row);
        if (fault is not null)
            return;
        Position = row.Position;
        Hash = row.Hash;
    }

    /// <summary>Call this after the last entry.</summary>
    /// <returns>A sentence about an error, or null if the chain is intact.</returns>
    public string? Fault() => fault ?? (rewritten.Count > 0 ? Modified(rewritten.Keys.First()) : null);

    private static string Modified(long position) => $"The payload of entry {position} of the administration log was modified.";

    private static T? TryParse<T>(Func<string, T> parse, string text)
        where T : class
    {
        try
        {
            return parse(text);
        }
        catch (Exception unreadable) when (unreadable is JsonException or FormatException)
        {
            return null;
        }
    }

    private string? Read(AdminRow row)
    {
        if (row.Position != Position + 1)
            return $"Entry {Position + 1} of the administration log is missing.";
        if (row.PrevHash != Hash || row.Hash != HashChain.Sha256(Hash + row.Record))
            return $"The hash of entry {row.Position} of the administration log does not match the previous entry.";
        if (TryParse(AdminRecord.Parse, row.Record) is not { } record
            || (record.Position, record.Type, record.ApprovalId) != (row.Position, row.Type, row.ApprovalId)
            || UtcJsonConverter.Text(record.At) != UtcJsonConverter.Text(row.At))
        {
            return $"Entry {row.Position} of the administration log does not match its record.";
        }

        if (TryParse(AdminPayload.Parse, row.Payload) is not { } payload)
            return Modified(row.Position);
        if (payload.Actor != row.Actor || payload.Subject != row.Subject)
            return $"The actor or subject of entry {row.Position} of the administration log does not match its payload.";
        if (record is { Type: AdminChain.ErasureType, Erased: { } erased })
        {
            foreach (var entry in erased.Where(entry => rewritten.GetValueOrDefault(entry.Key) == entry.Value))
                rewritten.Remove(entry.Key);
        }

        if (HashChain.Sha256(row.Payload) is var hash && hash != record.PayloadHash)
            rewritten[row.Position] = hash;
        return null;
    }
}
