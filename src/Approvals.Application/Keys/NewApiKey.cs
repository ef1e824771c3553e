using Approvals.Domain;
using Approvals.Domain.Principals;

namespace Approvals.Application.Keys;

/// <summary>An API key that is to be stored.</summary>
public sealed record NewApiKey
{
    public required Guid Id { get; init; }

    /// <summary>Lower-case hex SHA-256 of the key.</summary>
    public required string Digest { get; init; }

    public required string Name { get; init; }

    public required string Prefix { get; init; }

    public required IReadOnlyList<string> Roles { get; init; }

    public required IReadOnlyList<string> Groups { get; init; }

    public required DateTimeOffset? ExpiresAt { get; init; }

    public required Principal CreatedBy { get; init; }

    /// <summary>The Idempotency-Key of the request that makes the key; null if it had none.</summary>
    public required IdempotencyKey? Guard { get; init; }

    /// <summary>Null for the key of another program than an agent.</summary>
    public AgentProfile? Agent { get; init; }
}
