using System.Text.Json;

namespace Approvals.Cluster.Tests.Support;

internal sealed record Reply(int Status, JsonElement? Body)
{
    public string Text(string member) => Member(member).GetString()!;

    public int Number(string member) => Member(member).GetInt32();

    private JsonElement Member(string name)
    {
        if (Body is { } body && body.TryGetProperty(name, out var value))
            return value;

        throw new KeyNotFoundException($"The response with status {Status} has no member {name}: {Body}");
    }
}
