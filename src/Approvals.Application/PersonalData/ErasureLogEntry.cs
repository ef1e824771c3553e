using System.Text.Json.Nodes;
using Approvals.Application.Audit;
using Approvals.Application.Keys;

namespace Approvals.Application.PersonalData;

/// <summary>What the administration log records about one portion of a person's erasure.</summary>
/// <param name="KeyPrefixes">The person's API keys that keep working. After the erasure, the keys do not name their creator.</param>
internal sealed record ErasureLogEntry(int Erased, int Pseudonymized, bool IsComplete, IReadOnlyList<string> KeyPrefixes)
{
    public static ErasureLogEntry Of(PersonErasure portion, IEnumerable<ApiKey> keys) =>
        new(portion.Erased, portion.Pseudonymized, portion.Next is null, [.. keys.Select(key => key.Prefix)]);

    public static ErasureLogEntry Read(JsonObject? logged) => new(
        (int?)logged?["requests"] ?? 0,
        (int?)logged?["pseudonymized"] ?? 0,
        (bool?)logged?["complete"] ?? false,
        [.. AdminRows.TextsOf(logged?["activeKeys"])]);

    public JsonObject ToJson()
    {
        var logged = new JsonObject { ["requests"] = Erased, ["complete"] = IsComplete };
        if (Pseudonymized > 0)
            logged["pseudonymized"] = Pseudonymized;
        if (KeyPrefixes.Count > 0)
            logged["activeKeys"] = new JsonArray([.. KeyPrefixes.Select(prefix => (JsonNode)prefix)]);
        return logged;
    }
}
