using System.Text.Json.Serialization;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Revoking;

/// <summary>The withdrawal of an approval.</summary>
/// <param name="Reason">Null after an erasure.</param>
public sealed record Revocation(Principal By, string? Reason, DateTimeOffset At)
{
    /// <summary>Omitted unless the program that waited withdrew its own approval.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ReasonCode? ReasonCode { get; init; }
}
