using System.Globalization;
using System.Text.Json;
using Approvals.Common.Json;
using Approvals.Domain.Conditions;

namespace Approvals.Facts.Suggestions;

/// <summary>Finds many values in one document. <see cref="JsonPointer.Find"/> would scan an object or a list for each of them.</summary>
internal sealed class JsonIndex(JsonElement value)
{
    private JsonElement Value => value;

    private Dictionary<string, JsonIndex> Parts => field ??= ReadParts();

    /// <returns>Null if there is no value at the pointer.</returns>
    public JsonElement? Find(string pointer) =>
        JsonPointer.Names(pointer).Aggregate((JsonIndex?)this, (parent, name) => parent?.Parts.GetValueOrDefault(name))?.Value;

    private Dictionary<string, JsonIndex> ReadParts()
    {
        var parts = new Dictionary<string, JsonIndex>(StringComparer.Ordinal);
        foreach (var member in value.Members())
            parts[member.Name] = new JsonIndex(member.Value);
        foreach (var (index, item) in value.Items().Index())
            parts[index.ToString(CultureInfo.InvariantCulture)] = new JsonIndex(item);
        return parts;
    }
}
