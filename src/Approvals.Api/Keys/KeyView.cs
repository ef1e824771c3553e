using Approvals.Application.Keys;
using Approvals.Domain.Principals;

namespace Approvals.Api.Keys;

public sealed record KeyView
{
    public required Guid Id { get; init; }

    public required string Prefix { get; init; }

    public required string Name { get; init; }

    public required IReadOnlyList<string> Roles { get; init; }

    public required IReadOnlyList<string> Groups { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    public required DateTimeOffset? ExpiresAt { get; init; }

    /// <summary>Accurate to one minute; null: never.</summary>
    public required DateTimeOffset? LastUsedAt { get; init; }

    public required AgentProfile? Agent { get; init; }

    public static KeyView Of(ApiKey key) => new()
    {
        Id = key.Id,
        Prefix = key.Prefix,
        Name = key.Name,
        Roles = key.Roles,
        Groups = key.Groups,
        CreatedAt = key.CreatedAt,
        ExpiresAt = key.ExpiresAt,
        LastUsedAt = key.LastUsedAt,
        Agent = key.Agent,
    };
}
