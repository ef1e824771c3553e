using System.Text.Json.Nodes;

namespace Approvals.Api.Scim;

/// <summary>One change of a PATCH (RFC 7644, 3.5.2).</summary>
public sealed record ScimOperation(ScimOperation.Verb Kind, ScimPath Path, JsonNode? Value)
{
    private const int MaxOperations = 1_000;

    public enum Verb
    {
        Add,
        Replace,
        Remove,
    }

    /// <summary>Reads the body of a PATCH. An operation without a path becomes one for each attribute of its value.</summary>
    /// <exception cref="ScimException">The body is no PATCH.</exception>
    public static IReadOnlyList<ScimOperation> ReadAll(JsonObject body)
    {
        if (body["Operations"] is not JsonArray { Count: > 0 } operations)
            throw ScimException.InvalidSyntax("A PATCH request must include an \"Operations\" array with at least one operation.");
        var all = operations.SelectMany(Read).ToList();
        return all.Count <= MaxOperations ? all : throw new ScimException(StatusCodes.Status413PayloadTooLarge, null, $"A PATCH request can have at most {MaxOperations} operations.");
    }

    private static IEnumerable<ScimOperation> Read(JsonNode? operation)
    {
        if (operation is not JsonObject one || one["op"] is not JsonValue op || !op.TryGetValue(out string? word) || !Enum.TryParse(word, ignoreCase: true, out Verb kind) || !Enum.IsDefined(kind))
            throw ScimException.InvalidSyntax("Each operation must have an \"op\" of add, replace, or remove.");
        if (one["path"] is JsonValue path && path.TryGetValue(out string? text) && text.Length > 0)
            return [new(kind, ScimPath.Parse(text), one["value"])];
        if (kind == Verb.Remove)
            throw new ScimException(StatusCodes.Status400BadRequest, "noTarget", "A remove operation requires a path.");
        return one["value"] is JsonObject values
            ? values.Select(value => new ScimOperation(kind, ScimPath.Parse(value.Key), value.Value))
            : throw ScimException.InvalidValue("If path is omitted, value must be an object containing the attributes to set.");
    }
}
