namespace Approvals.Domain.Audit;

/// <summary>One row of the audit log, which is the journal.</summary>
public sealed record JournalRow
{
    public required int Version { get; init; }

    public required string Type { get; init; }

    public required DateTimeOffset At { get; init; }

    /// <summary>The exact JSON of the <see cref="AuditPayload"/>; null after an erasure.</summary>
    public required string? Payload { get; init; }

    /// <summary>The exact JSON of the <see cref="AuditRecord"/>.</summary>
    public required string Record { get; init; }

    /// <summary>The hash of the row before, or <see cref="HashChain.Genesis"/>.</summary>
    public required string PrevHash { get; init; }

    /// <summary>Lower-case hex SHA-256 of <see cref="PrevHash"/> and <see cref="Record"/>.</summary>
    public required string Hash { get; init; }

    /// <summary>Digest of the idempotency key of the command that caused the event; null if it had none.</summary>
    public required string? IdempotencyKey { get; init; }
}
