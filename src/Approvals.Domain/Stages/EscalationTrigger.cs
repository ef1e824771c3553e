using System.Text.Json.Serialization;

namespace Approvals.Domain.Stages;

/// <summary>What caused an escalation: its time, the timeout, or that the people who could vote could not meet the policy.</summary>
public enum EscalationTrigger
{
    [JsonStringEnumMemberName("schedule")]
    Schedule,
    [JsonStringEnumMemberName("timeout")]
    Timeout,
    [JsonStringEnumMemberName("unreachable")]
    Unreachable,
}
