using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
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

    /// <summary>Set if the expiration was counted from the time of the call. An approval then covers the number of days.</summary>
    public int? LifetimeDays { get; init; }

    /// <summary>The change that adds the service to a policy. It commits with the key, so that the key never works without it.</summary>
    public PolicyChange? Binding { get; init; }
}
