namespace Approvals.Cli.Service;

/// <param name="Prefix">The first characters of the secret, by which people recognise it.</param>
internal sealed record ApiKey(string Prefix, string Name, IReadOnlyList<string> Roles, IReadOnlyList<string> Groups)
{
    public Guid Id { get; init; }

    /// <summary>The secret; null except in the answer to the request that created the key.</summary>
    public string? Key { get; init; }

    public DateTimeOffset CreatedAt { get; init; }

    public DateTimeOffset? ExpiresAt { get; init; }

    public DateTimeOffset? LastUsedAt { get; init; }

    public AgentProfile? Agent { get; init; }
}
