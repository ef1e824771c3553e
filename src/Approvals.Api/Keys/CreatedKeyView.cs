using Approvals.Application.Keys;
using Approvals.Domain.Principals;

namespace Approvals.Api.Keys;

public sealed record CreatedKeyView
{
    public required Guid Id { get; init; }

    /// <summary>The secret. It is shown only once; null when the call is a repeat.</summary>
    public required string? Key { get; init; }

    /// <summary>The first characters of the key.</summary>
    public required string Prefix { get; init; }

    public required string Name { get; init; }

    public required IReadOnlyList<string> Roles { get; init; }

    public required IReadOnlyList<string> Groups { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    public required DateTimeOffset? ExpiresAt { get; init; }

    public required AgentProfile? Agent { get; init; }

    public static CreatedKeyView Of(ApiKey key, string? secret) => new()
    {
        Id = key.Id,
        Key = secret,
        Prefix = key.Prefix,
        Name = key.Name,
        Roles = key.Roles,
        Groups = key.Groups,
        CreatedAt = key.CreatedAt,
        ExpiresAt = key.ExpiresAt,
        Agent = key.Agent,
    };
}
