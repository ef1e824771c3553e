using System.Text.Json;
using Approvals.Domain.Json;

namespace Approvals.Domain.Audit;

/// <summary>Verifies the stored hash chain of one approval, row by row in the order of versions.</summary>
/// <param name="head">Version and hash in the state row. They show whether the end of the chain is missing. Null if they are not known.</param>
/// <param name="id">
/// The approval to which the rows belong in the database. It shows whether somebody put the chain of another approval there. Null if it is not known.
/// </param>
internal sealed class ChainCheck((int Version, string Hash)? head = null, Guid? id = null)
{
    private readonly SortedSet<int> gone = [];
    private string? fault;
    private int faultyVersion;
    private bool hasHead = head is null;

    /// <summary>The newest version that was read.</summary>
    private int Version { get; set; }

    /// <summary>The hash of the newest row that was read.</summary>
    private string Hash { get; set; } = HashChain.Genesis;

    /// <summary>Reads the next row.</summary>
    public void Add(JournalRow row)
    {
        // Because the rows come in the order of versions, an erasure has no effect on later ones, even if it names them.
        foreach (var erased in VersionsErasedBy(row))
            gone.Remove(erased);
        if (fault is null)
        {
            fault = FaultOf(row);
            faultyVersion = row.Version;
        }

        if (row.Payload is null)
            gone.Add(row.Version);
        if (head is { } known && row.Version == known.Version)
            hasHead = row.Hash == known.Hash;
        Version++;
        Hash = row.Hash;
    }

    /// <summary>Call this after the last row.</summary>
    /// <returns>A sentence about the first error; null if the chain is intact.</returns>
    public string? Fault()
    {
        if (gone.Count > 0 && (fault is null || gone.Min < faultyVersion))
            return $"The payload of version {gone.Min} is missing, and no erasure accounts for it.";
        return fault ?? (hasHead ? null : "The hash chain does not end at the approval's current version and hash.");
    }

    private static IEnumerable<int> VersionsErasedBy(JournalRow row)
    {
        if (row is not { Type: "erased", Payload: { } payload })
            return [];
        try
        {
            return EventCodec.Read(Guid.Empty, row.Version, row.At, payload).Event is ApprovalEvent.Erased { Versions: { } versions } ? versions : [];
        }
        catch (Exception unreadable) when (unreadable is JsonException or FormatException)
        {
            // The payload was changed. The check of its hash reports that.
            return [];
        }
    }

    private static AuditRecord? RecordOf(JournalRow row)
    {
        try
        {
            return JsonSerializer.Deserialize(row.Record, DomainJson.Compact.AuditRecord);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private string? FaultOf(JournalRow row)
    {
        if (row.Version != Version + 1)
            return $"Version {Version + 1} is missing.";
        if (row.PrevHash != Hash || row.Hash != HashChain.Sha256(Hash + row.Record))
            return $"The hash of version {row.Version} does not match the previous entry.";
        var record = RecordOf(row);
        if (record?.Version != row.Version || record.Type != row.Type || UtcJsonConverter.Text(record.At) != UtcJsonConverter.Text(row.At))
            return $"The record of version {row.Version} belongs to a different entry.";
        if (id is { } own && record.ApprovalId != own)
            return $"The record of version {row.Version} belongs to a different approval.";
        // A later erasure names the earlier ones too, but the service keeps their payloads.
        if (row is { Type: "erased", Payload: null })
            return $"The payload of version {row.Version}, which recorded an erasure, is missing.";
        return row.Payload is null || record.PayloadHash == HashChain.Sha256(row.Payload) ? null : $"The payload of version {row.Version} was modified.";
    }
}
