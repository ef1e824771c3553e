using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.OpenApi;

/// <summary>Sends a long text in each field of each body that the OpenAPI document describes, and compares the refusal with the document.</summary>
[Collection(WithApiContract.Name)]
public sealed partial class TextLimitTests(SqliteServices services)
{
    private static readonly User Root = User.Of("root@company.com", ["operator", "requester", "approver"]);

    /// <summary>Because some fields are JSON Pointers, we begin it with a slash.</summary>
    private static readonly string LongText = "/" + new string('x', 10_000);

    [Fact]
    [Trait("Tier", "CI")]
    public async Task OpenApi_document_has_the_length_of_every_text_that_the_service_limits()
    {
        var document = JsonNode.Parse(await services.One.Client.GetStringAsync("/openapi/v1.json"))!;
        var limited = new List<(string Field, string Limit, string? Described)>();

        foreach (var (route, calls) in document["paths"]!.AsObject())
        {
            var path = route.Replace("{id}", Guid.NewGuid().ToString(), StringComparison.Ordinal).Replace("{name}", "ann", StringComparison.Ordinal);
            foreach (var (method, call) in calls!.AsObject())
            {
                foreach (var text in TextsIn(call!["requestBody"]?["content"]?["application/json"]?["schema"], []))
                {
                    var answer = await services.One.SendAsync(Root, HttpMethod.Parse(method), path, text.Body);
                    if (Limit().Match(answer.Text) is { Success: true } limit)
                        limited.Add(($"{route} {text.Field}", limit.Value, text.MaxLength));
                }
            }
        }

        limited.Select(text => text.Field).ShouldContain("/api/approvals .link");
        limited.Where(text => text.Described != text.Limit).ShouldBeEmpty();
    }

    /// <param name="above">The references that lead here. Because a condition contains conditions, we follow none of them again.</param>
    private static IEnumerable<TextField> TextsIn(JsonNode? node, string[] above)
    {
        if (node is not JsonObject schema)
            return [];
        if (schema["$ref"]?.ToString() is { } reference)
            return above.Contains(reference, StringComparer.Ordinal) ? [] : TextsIn(reference.Split('/').Skip(1).Aggregate(schema.Root, (parent, name) => parent[name]!), [.. above, reference]);
        if (schema["type"]?.ToJsonString().Contains("string", StringComparison.Ordinal) == true)
            return [new TextField("", JsonValue.Create(LongText), schema["maxLength"]?.ToJsonString())];
        var texts = new List<TextField>();
        foreach (var choice in schema["oneOf"] as JsonArray ?? [])
            texts.AddRange(TextsIn(choice, above));
        foreach (var (name, property) in schema["properties"] as JsonObject ?? [])
            texts.AddRange(TextsIn(property, above).Select(text => text.In(name)));
        texts.AddRange(TextsIn(schema["additionalProperties"], above).Select(text => text.In("any")));
        texts.AddRange(TextsIn(schema["items"], above).Select(text => text with { Body = new JsonArray(text.Body) }));
        return texts;
    }

    /// <summary>Because the limit of a principal is for its name after folding, we do not match its sentence, "A name can have at most".</summary>
    [GeneratedRegex("(?<=(Must be|of) at most )[0-9]+(?= characters)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Limit();

    /// <param name="Body">Has the long text in this field, and nothing else.</param>
    private sealed record TextField(string Field, JsonNode Body, string? MaxLength)
    {
        public TextField In(string name) => new($".{name}{Field}", new JsonObject { [name] = Body }, MaxLength);
    }
}
