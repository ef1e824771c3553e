using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;

namespace Approvals.Application.Keys;

/// <summary>A validated request for a new API key, with normalized names.</summary>
public sealed record ApiKeySpec(
    string Name, IReadOnlyList<string> Roles, IReadOnlyList<string> Groups, DateTimeOffset? ExpiresAt, AgentProfile? Agent)
{
    /// <inheritdoc cref="NewApiKey.LifetimeDays"/>
    public int? LifetimeDays { get; init; }

    /// <inheritdoc cref="NewApiKey.Binding"/>
    public PolicyChange? Binding { get; init; }
}
