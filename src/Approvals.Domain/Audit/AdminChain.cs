namespace Approvals.Domain.Audit;

/// <summary>Builds and verifies the hash chain of the administration log.</summary>
public static class AdminChain
{
    /// <summary>The only type of entry that can account for rewritten payloads.</summary>
    public const string ErasureType = "person.erased";

    /// <summary>A restore has an entry with <c>complete: false</c>, and another one once all restrictions were carried over.</summary>
    public const string RestoreType = "database.restored";

    /// <summary>Builds the entry that follows <paramref name="head"/>.</summary>
    /// <param name="head">The newest entry. For an empty log, this is position 0 with <see cref="HashChain.Genesis"/>.</param>
    /// <param name="erased">See <see cref="AdminRecord.Erased"/>.</param>
    public static AdminRow Next(
        (long Position, string Hash) head,
        string type,
        DateTimeOffset at,
        Guid? approvalId,
        AdminPayload payload,
        IReadOnlyDictionary<long, string>? erased = null)
    {
        var text = payload.ToJson();
        var record = new AdminRecord(head.Position + 1, type, at, approvalId, HashChain.Sha256(text)) { Erased = erased }.ToJson();
        return new AdminRow
        {
            Position = head.Position + 1,
            At = at,
            Type = type,
            Actor = payload.Actor,
            Subject = payload.Subject,
            ApprovalId = approvalId,
            Payload = text,
            Record = record,
            PrevHash = head.Hash,
            Hash = HashChain.Sha256(head.Hash + record),
        };
    }

    /// <summary>Verifies a whole log. Use <see cref="AdminChainCheck"/> for a log that does not fit in memory.</summary>
    /// <returns>A sentence about the first error, or null if the chain is intact.</returns>
    public static string? Fault(IEnumerable<AdminRow> rows)
    {
        var check = new AdminChainCheck();
        foreach (var row in rows)
            check.Add(row);
        return check.Fault();
    }
}
