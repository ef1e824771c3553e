using System.Text.Json.Serialization;

namespace Approvals.Domain;

/// <summary>The status that holds at a given time. An action may run only while it is <see cref="Approved"/>.</summary>
public enum EffectiveStatus
{
    [JsonStringEnumMemberName("pending")]
    Pending,
    [JsonStringEnumMemberName("approved")]
    Approved,
    [JsonStringEnumMemberName("rejected")]
    Rejected,
    [JsonStringEnumMemberName("cancelled")]
    Cancelled,
    [JsonStringEnumMemberName("expired")]
    Expired,
    [JsonStringEnumMemberName("revoked")]
    Revoked,
}
