using System.Text.Json.Serialization;

namespace Approvals.Domain;

/// <summary>The status that holds at a given time.</summary>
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
