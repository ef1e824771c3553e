using System.Text.Json;

namespace Approvals.Cluster.Tests.Fuzzing;

/// <summary>One operation of the OpenAPI document.</summary>
/// <param name="Body">A valid body; null if the operation takes none.</param>
internal sealed record Route(string Method, string Path, IReadOnlyList<string> Query, IReadOnlyList<string> Headers, string? Body)
{
    /// <summary>Reads the operations from the OpenAPI document, so that new operations are fuzzed automatically.</summary>
    public static IReadOnlyList<Route> Read(JsonElement description) =>
    [
        .. description.GetProperty("paths").EnumerateObject()
            // The drain operation is excluded, because it would stop the node.
            .Where(path => !path.Name.EndsWith("/drain", StringComparison.Ordinal))
            .SelectMany(path => path.Value.EnumerateObject().Select(call => Of(path.Name, call, description))),
        .. OfPages(),
        new Route("GET", "/docs", [], [], null), new Route("GET", "/openapi/v1.json", [], [], null), new Route("GET", "/metrics", [], [], null),
        new Route("GET", "/api/stream", ["since"], [], null), new Route("GET", "/r/{id}", [], [], null), new Route("GET", "/embed/cards/{id}", [], [], null),
        new Route("GET", "/embed/inbox", ["limit", "cursor"], [], null), new Route("GET", "/embed/changes", ["of", "since"], [], null),
        new Route("POST", "/mcp", [], ["Accept"], ToolCall("request_approval", """{"title":"Deploy","approvers":["user:ann@example.com"],"context":{"build":1},"timeoutMs":60000}""")),
        new Route("POST", "/mcp", [], ["Accept"], ToolCall("get_approval", """{"id":"0199a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5b"}""")),
    ];

    /// <summary>The pages, which the OpenAPI document does not contain.</summary>
    private static IEnumerable<Route> OfPages()
    {
        string[] filters = ["q", "tag", "priority", "workflow", "requester", "status", "sort", "cursor", "automatic"];
        foreach (var (path, query) in new (string, string[])[]
        {
            ("/", [.. filters, "tab", "ids"]), ("/history", [.. filters, "approver", "from", "to"]), ("/history.csv", [.. filters, "approver", "from", "to"]),
            ("/approvals/{id}", ["done"]), ("/approvals/{id}/approve", []), ("/approvals/{id}/context", ["page", "q"]), ("/approvals/{id}/context.json", []),
            ("/approvals/{id}/timeline", ["page"]), ("/notifications", ["unread", "cursor"]), ("/settings", ["done", "typed"]),
            ("/statistics", ["days", "automatic", "policy"]),
            ("/approvals/{id}/review", ["page", "at", "q"]),
            ("/audit", ["actor", "type", "subject", "from", "to", "cursor"]), ("/audit/evidence", ["from", "to"]),
            ("/cluster", ["leaving"]), ("/people", []), ("/sign-in", ["returnUrl"]),
        })
            yield return new Route("GET", path, query, [], null);
        foreach (var path in new[] { "/sign-out", "/approvals/batch", "/approvals/{id}/approve", "/settings", "/people/erase" })
            yield return new Route("POST", path, [], [], null);
    }

    private static string ToolCall(string tool, string arguments) =>
        $$$"""{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"{{{tool}}}","arguments":{{{arguments}}}}}""";

    private static Route Of(string path, JsonProperty call, JsonElement description)
    {
        var parameters = Testing.OpenApiParameters.Of(call.Value, description).ToList();
        string[] Named(string place) =>
            [.. parameters.Where(parameter => parameter.GetProperty("in").GetString() == place).Select(parameter => parameter.GetProperty("name").GetString()!)];
        return new Route(call.Name.ToUpperInvariant(), path, Named("query"), Named("header"), BodyOf(call.Value));
    }

    private static string? BodyOf(JsonElement call)
    {
        if (!call.TryGetProperty("requestBody", out var body))
            return null;
        return body.GetProperty("content").EnumerateObject().Select(content => content.Value.TryGetProperty("example", out var example) ? example.GetRawText() : "{}").First();
    }
}
