using System.Text.Json;
using System.Text.Json.Nodes;
using Json.Schema;

namespace Approvals.Host.Tests.Support;

/// <summary>The OpenAPI document of the service. Checks request and response bodies against its schemas.</summary>
internal sealed class ApiDescription
{
    private static readonly EvaluationOptions Options = new() { OutputFormat = OutputFormat.List, RequireFormatValidation = true };

    /// <summary>The headers that clients act on.</summary>
    private static readonly string[] Headers = ["Approval-Status", "ETag", "Location", "Retry-After", "WWW-Authenticate"];

    private readonly JsonObject paths;
    private readonly JsonObject definitions;

    public ApiDescription(string text)
    {
        // OpenAPI keeps its schemas in components/schemas, but the validator expects them in $defs of JSON Schema.
        var document = JsonNode.Parse(text.Replace("#/components/schemas/", "#/$defs/", StringComparison.Ordinal))!;
        paths = document["paths"]!.AsObject();
        definitions = document["components"]!["schemas"]!.AsObject();
        foreach (var responses in paths.SelectMany(path => path.Value!.AsObject()).Select(call => call.Value!["responses"]!.AsObject()))
        {
            foreach (var (status, shared) in responses.Where(response => response.Value!["$ref"] is not null).ToList())
                responses[status] = document["components"]!["responses"]![shared!["$ref"]!.ToString().Split('/')[^1]]!.DeepClone();
        }
    }

    public IEnumerable<JsonObject> Schemas => Below(definitions).Concat(Below(paths));

    /// <summary>The operations whose successful response is JSON, for example <c>GET /api/approvals/{id}</c>.</summary>
    public IEnumerable<string> Calls =>
        from path in paths
        from call in path.Value!.AsObject()
        where call.Value!["responses"]!.AsObject().Any(answer => answer.Key.StartsWith('2') && answer.Value!["content"]?["application/json"] is not null)
        select $"{call.Key.ToUpperInvariant()} {path.Key}";

    public IReadOnlyList<string> SchemaNames => [.. definitions.Select(definition => definition.Key)];

    public IReadOnlyList<string> OperationIds =>
        [.. from path in paths from call in path.Value!.AsObject() select call.Value!["operationId"]!.ToString()];

    /// <summary>The example of each request body that has one.</summary>
    public IReadOnlyList<(string Call, string Body)> Examples =>
    [
        .. from path in paths
           from call in path.Value!.AsObject()
           let example = call.Value!["requestBody"]?["content"]?["application/json"]?["example"]
           where example is not null
           select ($"{call.Key.ToUpperInvariant()} {path.Key}", example!.ToJsonString()),
    ];

    /// <summary>The operation that a request calls, such as <c>GET /api/approvals/{id}</c>; null when the document has none for it.</summary>
    public string? CallOf(RecordedAnswer answer)
    {
        var segments = answer.Path.Split('?')[0].Split('/');
        return paths.Where(path => path.Value!.AsObject().ContainsKey(answer.Method.ToLowerInvariant()) && Fits(path.Key.Split('/')))
            .OrderBy(path => path.Key.Count(character => character == '{')).Select(path => $"{answer.Method} {path.Key}").FirstOrDefault();

        bool Fits(string[] pattern) => pattern.Length == segments.Length && pattern.Zip(segments).All(pair => pair.First.StartsWith('{') || pair.First == pair.Second);
    }

    /// <summary>What the document does not say about this answer: its status, its headers, its content type or its body.</summary>
    public IReadOnlyList<string> FaultsOf(string call, RecordedAnswer answer)
    {
        var responses = Of(call)["responses"]!;
        if ((responses[answer.Status] ?? responses["default"]) is not { } response)
            return [$"the status {answer.Status} is not described"];
        List<string> faults = [.. Headers.Intersect(answer.Headers, StringComparer.Ordinal).Where(name => response["headers"]?[name] is null).Select(name => $"the header {name} is not described")];
        if (answer.ContentType is not { } contentType)
            return faults;
        if (response["content"]?[contentType]?["schema"] is not { } schema)
            return [.. faults, $"the content type {contentType} is not described"];
        return contentType.EndsWith("json", StringComparison.Ordinal) ? [.. faults, .. Faults(Closed(schema), answer.Body)] : faults;
    }

    /// <summary>The schema errors of this response; empty if it is valid. A field that the schema does not name is an error.</summary>
    public IReadOnlyList<string> FaultsOf(string call, int status, string answer)
    {
        var media = status < 400 ? "application/json" : "application/problem+json";
        return Of(call)["responses"]?[status.ToString(System.Globalization.CultureInfo.InvariantCulture)]?["content"]?[media]?["schema"] is { } schema
            ? Faults(Closed(schema), answer)
            : [$"{call} is not described to answer {status} with {media}"];
    }

    public IReadOnlyList<string> FaultsOfBody(string call, string body) =>
        Of(call)["requestBody"]?["content"]?["application/json"]?["schema"] is { } schema ? Faults(WithDefinitions(schema), body) : [$"{call} is not described to take a body"];

    private JsonNode Of(string call)
    {
        var parts = call.Split(' ');
        return paths[parts[1]]![parts[0].ToLowerInvariant()]!;
    }

    /// <summary>
    /// Forbids fields that the schema does not name. Clients must accept new fields, but the service must describe all fields that it returns.
    /// </summary>
    private JsonObject Closed(JsonNode schema)
    {
        var closed = WithDefinitions(schema);
        foreach (var definition in Below(closed).Where(one => one["properties"] is JsonObject && one["type"] is not null && !one.ContainsKey("additionalProperties")).ToList())
            definition["additionalProperties"] = false;
        return closed;
    }

    private JsonObject WithDefinitions(JsonNode schema) => new() { ["$defs"] = definitions.DeepClone(), ["allOf"] = new JsonArray(schema.DeepClone()) };

    private static IReadOnlyList<string> Faults(JsonObject schema, string instance)
    {
        using var parsed = JsonDocument.Parse(instance);
        var result = JsonSchema.FromText(schema.ToJsonString()).Evaluate(parsed.RootElement, Options);
        return result.IsValid ? [] : [.. result.Details.Where(detail => detail.HasErrors).SelectMany(detail => detail.Errors!.Select(error => $"{detail.InstanceLocation}: {error.Value}")), .. Unexplained(result)];
    }

    private static IEnumerable<string> Unexplained(EvaluationResults result) => result.HasErrors || result.Details.Any(detail => detail.HasErrors) ? [] : ["does not fit the schema"];

    private static IEnumerable<JsonObject> Below(JsonNode? node) => node switch
    {
        JsonObject one => one.SelectMany(member => Below(member.Value)).Prepend(one),
        JsonArray many => many.SelectMany(Below),
        _ => [],
    };
}
