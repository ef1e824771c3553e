using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Approvals.Domain.Audit;

/// <summary>The part of an administration log entry that can contain personal data.</summary>
/// <param name="Actor">A pseudonym if this person was erased, or null if version 0.3.0 erased them.</param>
/// <param name="Subject">A pseudonym if this person was erased, or null if version 0.3.0 erased them.</param>
/// <param name="Salt">Unpredictable, so that nobody can guess erased data from the hash.</param>
public sealed record AdminPayload(string? Actor, string? Subject, JsonObject? Before, JsonObject? After, string Salt)
{
    /// <summary>The ID of the API key with which the change was made.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Guid? Via { get; init; }

    /// <exception cref="JsonException">The text is not a payload.</exception>
    public static AdminPayload Parse(string text) =>
        JsonSerializer.Deserialize(text, AdminChainJson.Stored.AdminPayload) ?? throw new JsonException("The payload is null.");

    public string ToJson() => JsonSerializer.Serialize(this, AdminChainJson.Stored.AdminPayload);
}
