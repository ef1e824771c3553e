using System.Text.Json.Serialization;

namespace Approvals.Domain.Routing;

/// <summary>What took the place of the approvers of a stage that applied.</summary>
public enum SkipCause
{
    [JsonStringEnumMemberName("auto-approve")]
    AutoApprove,
    [JsonStringEnumMemberName("auto-reject")]
    AutoReject,
    [JsonStringEnumMemberName("allowance")]
    Allowance,
    [JsonStringEnumMemberName("timeout")]
    Timeout,
    [JsonStringEnumMemberName("override")]
    Override,
    [JsonStringEnumMemberName("escalation")]
    Escalation,
}
