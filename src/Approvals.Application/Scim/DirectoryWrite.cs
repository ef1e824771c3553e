using Approvals.Domain.Principals;

namespace Approvals.Application.Scim;

/// <summary>What became of a change.</summary>
/// <param name="Saved">The entry with its new version; null if nothing was changed.</param>
/// <param name="Conflict">Why nothing was changed.</param>
public sealed record DirectoryWrite<T>(T? Saved, DirectoryConflict Conflict = DirectoryConflict.None)
    where T : class
{
    /// <summary>With <see cref="DirectoryConflict.UnknownMembers"/>: some of them.</summary>
    public IReadOnlyList<Guid> UnknownMembers { get; init; } = [];

    /// <summary>The names that were signed out because the write deactivated their person.</summary>
    public IReadOnlyList<Principal> SignedOut { get; init; } = [];
}
