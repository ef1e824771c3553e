using Approvals.Domain.Principals;

namespace Approvals.Application.Evidence;

/// <summary>A user or service under all its names, with everyone who created its API key, directly or through other keys.</summary>
internal sealed record Party(Principal Name, HashSet<Principal> Names, List<Principal> Creators, HashSet<Principal> CreatorNames)
{
    /// <summary>The actor's part in a request, such as <c>requester</c>; null if neither it nor a creator of its key has one.</summary>
    public string? RoleAmong(IEnumerable<(Party Party, string Role)> involved) =>
        involved.FirstOrDefault(other => IsOrActsFor(other.Party.Names)).Role;

    /// <summary>Like <see cref="RoleAmong"/>, but also finds the creator of a party's key, such as <c>requester-key-creator</c>.</summary>
    public string? RelationTo(IReadOnlyList<(Party Party, string Role)> involved) => RoleAmong(involved)
        ?? (involved.FirstOrDefault(other => IsOrActsFor(other.Party.CreatorNames)).Role is { } role ? $"{role}-key-creator" : null);

    public bool IsOrActsFor(HashSet<Principal> names) => Names.Overlaps(names) || CreatorNames.Overlaps(names);
}
