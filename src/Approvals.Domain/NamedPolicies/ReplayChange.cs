using System.Text.Json.Serialization;

namespace Approvals.Domain.NamedPolicies;

/// <summary>How a draft policy would treat a past request differently. The most dangerous change comes first.</summary>
public enum ReplayChange
{
    /// <summary>People rejected the request, and the draft would approve it automatically or at its deadline.</summary>
    [JsonStringEnumMemberName("approves-rejected")]
    ApprovesRejected,

    /// <summary>The request timed out and was rejected, and the draft would approve it at its deadline.</summary>
    [JsonStringEnumMemberName("approves-on-timeout")]
    ApprovesOnTimeout,

    /// <summary>The draft would approve the request automatically.</summary>
    [JsonStringEnumMemberName("approves")]
    Approves,

    /// <summary>The draft would ask other approvers, or require another quorum.</summary>
    [JsonStringEnumMemberName("reroutes")]
    Reroutes,

    /// <summary>The draft would route the request in the same way, but under other terms, such as another deadline.</summary>
    [JsonStringEnumMemberName("changes-terms")]
    ChangesTerms,

    /// <summary>A rule decided the request, and the draft would ask people.</summary>
    [JsonStringEnumMemberName("asks")]
    Asks,

    /// <summary>The request was approved, and the draft would reject it at its deadline.</summary>
    [JsonStringEnumMemberName("rejects-on-timeout")]
    RejectsOnTimeout,

    /// <summary>The draft would reject the request automatically.</summary>
    [JsonStringEnumMemberName("rejects")]
    Rejects,

    /// <summary>Creating the request would fail.</summary>
    [JsonStringEnumMemberName("refuses")]
    Refuses,
}
