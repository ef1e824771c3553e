namespace Approvals.Domain.Audit;

/// <summary>An entry of the administration log, as it is stored.</summary>
public sealed record AdminRow
{
    /// <summary>Counts from 1, without gaps.</summary>
    public required long Position { get; init; }

    public required DateTimeOffset At { get; init; }

    public required string Type { get; init; }

    /// <summary>A pseudonym if this person was erased, or null if version 0.3.0 erased them.</summary>
    public required string? Actor { get; init; }

    /// <summary>A pseudonym if this person was erased, or null if version 0.3.0 erased them.</summary>
    public required string? Subject { get; init; }

    /// <summary>The administration request that permitted the change.</summary>
    public required Guid? ApprovalId { get; init; }

    /// <summary>The JSON text of an <see cref="AdminPayload"/>. An erasure rewrites it.</summary>
    public required string Payload { get; init; }

    /// <summary>The JSON text of an <see cref="AdminRecord"/>. It never changes.</summary>
    public required string Record { get; init; }

    public required string PrevHash { get; init; }

    public required string Hash { get; init; }
}
