using System.Text.Json.Serialization;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Participants;

/// <summary>
/// A person's voting right that another person uses. A revoked delegation stays in the list, because the delegate may still read the approval.
/// </summary>
/// <param name="Principals">
/// The delegator's principals that the approval names. The delegate's vote counts as these principals too. Empty after a revocation.
/// </param>
public sealed record Delegation(Principal From, Principal To, string? Reason, [property: JsonPropertyName("holds")] IReadOnlyList<Principal> Principals)
{
    public required DateTimeOffset At { get; init; }

    /// <summary>Null while the delegation is active.</summary>
    public DateTimeOffset? RevokedAt { get; init; }

    /// <summary>Who the delegator is, whatever name they have. Null if only the name was known.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Guid? FromPerson { get; init; }

    /// <summary>Who the delegate is, whatever name they have. Null if only the name was known.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Guid? ToPerson { get; init; }

    /// <summary>The administration request that permitted an operator's replacement, and that cannot permit another.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Guid? PermittedBy { get; init; }

    /// <summary>The operator or requester who replaced <see cref="From"/>. Null if the delegation is the delegator's own.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Principal? ReplacedBy { get; init; }

    /// <summary>False after the delegator has revoked the delegation, or a vote has ended it.</summary>
    [JsonIgnore]
    public bool IsActive => RevokedAt is null;
}
