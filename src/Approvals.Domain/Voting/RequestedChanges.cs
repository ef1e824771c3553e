using System.Text.Json.Serialization;
using Approvals.Domain.Json;

namespace Approvals.Domain.Voting;

/// <summary>Marks a rejection as a request for changes. The requester must ask again, so nothing is approved with edits.</summary>
public sealed record RequestedChanges
{
    public const int MaxValues = 20;

    /// <summary>The size limit of <see cref="Suggestion"/>, in bytes of UTF-8.</summary>
    public const int MaxSize = 16 * 1024;

    /// <summary>A JSON object that maps JSON Pointers into the context to new values; null if there is only feedback.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RawJson? Suggestion { get; init; }

    /// <summary>The feedback and the suggested values, for clients that show only a reason; null to use the vote's reason.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? DecisionReason { get; init; }
}
