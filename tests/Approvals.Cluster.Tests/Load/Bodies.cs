using System.Text.Json;
using System.Text.Json.Nodes;

namespace Approvals.Cluster.Tests.Load;

internal static class Bodies
{
    /// <summary>A create body. Its context contains the label, so that the checker can find the approval.</summary>
    public static JsonObject Create(string label, RequestKind kind)
    {
        var body = JsonSerializer.SerializeToNode(kind.Policy)!.AsObject();
        body["title"] = "Load " + label;
        body["context"] = new JsonObject { ["label"] = label, ["costUsd"] = 12.5 };
        body["inputs"] = JsonNode.Parse("""[{"name": "amount", "type": "number", "default": "5000"}]""");
        return body;
    }
}
