using System.Text.Json;
using System.Text.Json.Serialization;

namespace Approvals.Host.Demo;

/// <summary>The people, services, named policies, agents and requests in <c>demo.json</c>.</summary>
public sealed record DemoScript(
    IReadOnlyList<DemoPerson> People,
    IReadOnlyList<string> Services,
    IReadOnlyList<DemoPolicy> Policies,
    IReadOnlyList<DemoAgent> Agents,
    IReadOnlyList<DemoRequest> Requests)
{
    public static DemoScript Load()
    {
        using var stream = typeof(DemoScript).Assembly.GetManifestResourceStream("demo.json")!;
        return JsonSerializer.Deserialize(stream, DemoJson.Default.DemoScript)!;
    }
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(DemoScript))]
internal sealed partial class DemoJson : JsonSerializerContext;
