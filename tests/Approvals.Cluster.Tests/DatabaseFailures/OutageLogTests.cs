using System.Text.Json.Nodes;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.DatabaseFailures;

[Trait("Tier", "Release")]
public sealed class OutageLogTests
{
    private const string Back = "The database is available again";

    private static readonly Person Ci = Person.Of("ci", "requester");

    [Fact]
    public async Task Outage_is_one_line_at_its_start_and_one_at_its_end()
    {
        await using var server = await PostgresServer.StartNewAsync();
        await using var site = await NodesOnDatabase.PostgresAsync(server);
        var node = await site.StartNodeAsync(("Logging__Format", "json"), ("Logging__SlowRequest", "1h"));
        var request = JsonNode.Parse("""{"title":"Deploy"}""");
        (await Ci.PostAsync(node.Client, "/api/approvals", request)).Status.ShouldBe(201);
        var start = node.Output.Length;

        await server.StopAsync();
        var refused = 0;
        await Eventually.Async(async () =>
        {
            (await Ci.PostAsync(node.Client, "/api/approvals", request)).Status.ShouldBe(503);
            return ++refused == 100;
        });
        await server.StartAsync();
        await Eventually.Async(() => node.Output.Contains(Back, StringComparison.Ordinal));
        await Eventually.Async(async () => (await Ci.PostAsync(node.Client, "/api/approvals", request)).Status == 201);

        var lines = node.Output[start..].Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .SkipWhile(line => !line.Contains("database", StringComparison.OrdinalIgnoreCase))
            .Where(line => !line.Contains("\"Information\"", StringComparison.Ordinal) || line.Contains(Back, StringComparison.Ordinal))
            .ToList();
        lines.Count.ShouldBe(2, string.Join('\n', lines));
        lines[0].ShouldContain("The database is unavailable");
        lines[1].ShouldContain(Back);
    }
}
