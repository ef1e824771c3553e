namespace Approvals.Domain.NamedPolicies;

/// <summary>The part of a change that is hashed.</summary>
public sealed record PolicyRecord
{
    public required string Policy { get; init; }

    public required int PolicyVersion { get; init; }

    /// <summary>Counts the changes of this policy.</summary>
    public required int Version { get; init; }

    public required string Type { get; init; }

    public required DateTimeOffset At { get; init; }

    /// <summary>Lower-case hex SHA-256 of the payload.</summary>
    public required string PayloadHash { get; init; }
}
