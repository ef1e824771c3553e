using Approvals.Domain.Principals;

namespace Approvals.Application.Scim;

/// <summary>What has changed in the directory. Some changes may be returned again by the next read.</summary>
/// <param name="Position">Where the next read continues.</param>
public sealed record DirectoryChanges(long Position)
{
    public IReadOnlyList<(Guid User, Guid Person)> Users { get; init; } = [];

    public IReadOnlyList<(Guid Group, Principal Name, string? ExternalId)> Groups { get; init; } = [];

    public IReadOnlyList<(Guid Group, Guid User, bool IsMember)> Members { get; init; } = [];

    /// <summary>The ids of people and groups.</summary>
    public IReadOnlyList<Guid> Deleted { get; init; } = [];
}
