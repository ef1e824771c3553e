using Approvals.Domain.Principals;

namespace Approvals.Application.Scim;

/// <summary>A group of the company's directory, without its members.</summary>
public sealed record DirectoryGroup : IDirectoryEntry
{
    public required Guid Id { get; init; }

    public required Principal Principal { get; init; }

    public required string? ExternalId { get; init; }

    /// <summary>The name as it was sent.</summary>
    public required string DisplayName { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }

    /// <summary>Also counts the changes of the members.</summary>
    public required long? Version { get; init; }

    /// <summary>The principals that refer to a group. Entra's tokens name groups by their external id, so requests and policies can use that id too.</summary>
    public static Principal[] NamesOf(Principal name, string? externalId) =>
        Guid.TryParseExact(externalId, "D", out var id) ? [name, Principal.Group(id.ToString())] : [name];
}
