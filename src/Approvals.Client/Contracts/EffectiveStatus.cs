using System.Text.Json.Serialization;

namespace Approvals.Client.Contracts;

/// <summary>The state of an approval when the server read it. Unlike <see cref="ApprovalStatus"/>, it can change later.</summary>
public enum EffectiveStatus
{
    /// <summary>There is no decision yet.</summary>
    [JsonStringEnumMemberName("pending")]
    Pending,

    /// <summary>The request was approved, and the approval is still valid.</summary>
    [JsonStringEnumMemberName("approved")]
    Approved,

    /// <summary>The request was rejected.</summary>
    [JsonStringEnumMemberName("rejected")]
    Rejected,

    /// <summary>The request was cancelled.</summary>
    [JsonStringEnumMemberName("cancelled")]
    Cancelled,

    /// <summary>The request was approved, but the approval has expired.</summary>
    [JsonStringEnumMemberName("expired")]
    Expired,

    /// <summary>The request was approved, but the approval was revoked.</summary>
    [JsonStringEnumMemberName("revoked")]
    Revoked,
}
