using System.Text.Json.Serialization;

namespace Approvals.Domain.Participants;

/// <summary>What a person votes for.</summary>
public enum Verdict
{
    [JsonStringEnumMemberName("approve")]
    Approve,
    [JsonStringEnumMemberName("reject")]
    Reject,
}
