using System.Text.Json;

namespace Approvals.Testing;

public static class OpenApiParameters
{
    /// <summary>The parameters of an operation, with the shared ones in place of their references.</summary>
    public static IEnumerable<JsonElement> Of(JsonElement operation, JsonElement document)
    {
        if (!operation.TryGetProperty("parameters", out var listed))
            return [];
        return listed.EnumerateArray().Select(Resolve);

        JsonElement Resolve(JsonElement parameter) => parameter.TryGetProperty("$ref", out var reference)
            ? document.GetProperty("components").GetProperty("parameters").GetProperty(reference.GetString()!.Split('/')[^1])
            : parameter;
    }
}
