using System.Text.Json;
using System.Text.Json.Serialization;

namespace Approvals.Domain.Audit;

/// <summary>The part of an administration log entry that the chain hashes. It contains no personal data.</summary>
public sealed record AdminRecord(long Position, string Type, DateTimeOffset At, Guid? ApprovalId, string PayloadHash)
{
    /// <summary>Only in <c>person.erased</c>: the positions of the rewritten payloads, with their new hashes.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyDictionary<long, string>? Erased { get; init; }

    /// <exception cref="JsonException">The text is not a record.</exception>
    public static AdminRecord Parse(string text) =>
        JsonSerializer.Deserialize(text, AdminChainJson.Stored.AdminRecord) ?? throw new JsonException("The record is null.");

    public string ToJson() => JsonSerializer.Serialize(this, AdminChainJson.Stored.AdminRecord);
}
