using System.Text.Json.Serialization;

namespace Approvals.Domain;

/// <summary>What ended an approval.</summary>
public enum Cause
{
    /// <summary>Enough people approved or rejected.</summary>
    [JsonStringEnumMemberName("votes")]
    Votes,

    /// <summary>The deadline passed, and the timeout action decided.</summary>
    [JsonStringEnumMemberName("timeout")]
    Timeout,

    /// <summary>The request's auto-approval condition or one of its auto-rejection rules matched.</summary>
    [JsonStringEnumMemberName("auto")]
    Auto,

    /// <summary>The requester or an operator cancelled the request.</summary>
    [JsonStringEnumMemberName("cancel")]
    Cancel,

    /// <summary>An operator decided without votes.</summary>
    [JsonStringEnumMemberName("override")]
    Override,

    /// <summary>The people who could still vote could not meet the policy.</summary>
    [JsonStringEnumMemberName("unreachable")]
    Unreachable,

    /// <summary>A newer request took the place of this one.</summary>
    [JsonStringEnumMemberName("superseded")]
    Superseded,

    /// <summary>People allowed it when they approved an earlier request like it.</summary>
    [JsonStringEnumMemberName("allowance")]
    Allowance,
}
