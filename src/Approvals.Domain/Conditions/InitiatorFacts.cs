using System.Text.Json.Serialization;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Conditions;

/// <summary>The requesting user or verified initiator, as conditions see that person.</summary>
/// <param name="Groups">Null if the groups are unknown.</param>
public sealed record InitiatorFacts(Principal Name, IReadOnlyList<Principal>? Groups)
{
    /// <summary>The person's other current names.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<Principal>? OtherNames { get; init; }

    /// <summary>The only groups for which membership is known; null if <see cref="Groups"/> is complete.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<Principal>? CheckedGroups { get; init; }

    internal bool HasName(Principal name) => name == Name || OtherNames?.Contains(name) == true;

    /// <returns>Null if the membership is unknown.</returns>
    internal bool? IsIn(Principal group) => CheckedGroups?.Contains(group) == false ? null : Groups?.Contains(group);

    /// <summary>Drops the names and groups that no condition asks about, because the readers of a request can see its record.</summary>
    internal InitiatorFacts LimitedTo(IReadOnlyList<Principal> asked) => this with
    {
        OtherNames = OtherNames?.Intersect(asked).ToList(),
        Groups = Groups?.Intersect(asked).ToList(),
        CheckedGroups = [.. asked.Where(name => !name.IsUser && IsIn(name) is not null)],
    };
}
