using System.Text.Json.Serialization;

namespace Approvals.Domain;

/// <summary>Tells programs why a request or an approval ended, so that they need not read the reason.</summary>
public enum ReasonCode
{
    /// <summary>The request was rejected because of a hold.</summary>
    [JsonStringEnumMemberName("frozen")]
    Frozen,

    /// <summary>The program that waited for the decision withdrew its own request.</summary>
    [JsonStringEnumMemberName("withdrawn")]
    Withdrawn,

    /// <summary>The approver rejected the request, and asked for a changed one.</summary>
    [JsonStringEnumMemberName("changes-requested")]
    ChangesRequested,
}
