using System.Text.Json;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;
using ModelContextProtocol.Client;
using ModelContextProtocol.Protocol;

namespace Approvals.Samples.Tests.Agents;

/// <summary>Agents with the official SDKs write files through the proxy, where people allow many writes with one vote.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "Release")]
public sealed class AllowedCallsTests(LiveService service) : IDisposable
{
    private const string Policy = "agent-files";

    private static readonly string Server = Path.Combine(LiveService.Root, "tests/npm/node_modules/@modelcontextprotocol/server-filesystem/dist/index.js");

    private readonly string folder = Directory.CreateTempSubdirectory("approvals-files-").FullName;

    private string[] Options => ["--proxy", $"node \"{Server}\" \"{folder}\"", "--policy", Policy];

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Theory]
    [InlineData("dotnet")]
    [InlineData("typescript")]
    public async Task Ten_writes_pass_after_one_vote_and_the_next_one_asks_as_does_another_tool(string sdk)
    {
        File.Exists(Server).ShouldBeTrue("run 'npm ci' in tests/npm first; ./test does");
        await service.PutPolicyAsync(Policy, new { approvers = new[] { "group:ops" }, allowance = new { sameAs = new[] { "/toolCall/name" }, uses = 10, forMs = 600_000 } });
        var writes = Enumerable.Range(0, 12).Select(number => new { name = "write_file", arguments = new Dictionary<string, string>(StringComparer.Ordinal) { ["path"] = PathOf(number), ["content"] = $"<h1>\n{number}</h1>" } });
        var other = new { name = "create_directory", arguments = new Dictionary<string, string>(StringComparer.Ordinal) { ["path"] = folder + "/new" } };
        var run = RunAsync(sdk, JsonSerializer.Serialize(writes.Append(other)));
        var first = await service.AllowAsync($"Run write_file: {PathOf(0)}", uses: 10);
        first.GetProperty("workflowId").GetString().ShouldBe("secure-filesystem-server");
        await service.RejectAsync($"Run write_file: {PathOf(11)}", "these are enough");
        await service.RejectAsync($"Run create_directory: {folder}/new", "no folders");
        var results = await run;
        results.Length.ShouldBe(13);
        results[..11].ShouldAllBe(result => result.Contains("Successfully wrote", StringComparison.Ordinal));
        results[11].ShouldContain("these are enough");
        results[12].ShouldContain("no folders");
        Directory.GetFileSystemEntries(folder).Select(Path.GetFileName).Order(StringComparer.Ordinal).ShouldBe(Enumerable.Range(0, 11).Select(number => $"{number}.html").Order(StringComparer.Ordinal));
        var id = first.GetProperty("id").GetString()!;
        await Eventually.Async(async () => (await service.GetAsync(id)).GetProperty("comments").GetArrayLength() == 1, because: "the approval does not say what came of the call");
        (await service.GetAsync(id)).GetProperty("comments")[0].GetProperty("text").GetString().ShouldNotBeNull().ShouldStartWith("The tool ran in ");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Allowance_granted_through_one_proxy_does_not_cover_another_server(bool isNamed)
    {
        await service.PutPolicyAsync(Policy, new { approvers = new[] { "group:ops" }, allowance = new { sameAs = new[] { "/toolCall/name" }, uses = 10, forMs = 600_000 } });
        await using var staging = await ConnectAsync("staging");
        await using var production = await ConnectAsync("production");
        var title = $"Run write_file: {PathOf(0)}";
        var arguments = new Dictionary<string, object?>(StringComparer.Ordinal) { ["path"] = PathOf(0), ["content"] = "text" };

        var allowed = staging.CallToolAsync("write_file", arguments).AsTask();
        var granting = await service.AllowAsync(title, uses: 10);
        granting.GetProperty("context").GetProperty("server").GetString().ShouldNotBeNull().ShouldMatch(isNamed ? "^staging$" : @"^node .*/staging \([0-9a-f]{16}\)$");
        (await allowed).IsError.ShouldNotBe(true);
        (await staging.CallToolAsync("write_file", arguments)).IsError.ShouldNotBe(true);

        var refused = production.CallToolAsync("write_file", arguments).AsTask();
        var rejected = await service.RejectAsync(title, "not in production");
        rejected.GetProperty("context").GetProperty("server").GetString().ShouldNotBeNull().ShouldContain("production");
        (await refused).IsError.ShouldBe(true);

        Task<McpClient> ConnectAsync(string stage)
        {
            string[] options = ["--proxy", $"node \"{Server}\" \"{folder}\" \"{Directory.CreateDirectory(Path.Combine(folder, stage)).FullName}\"", "--policy", Policy];
            return McpClients.ConnectAsync(Tool.Transport(service, isNamed ? [.. options, "--name", stage] : options));
        }
    }

    private string PathOf(int number) => $"{folder}/{number}.html";

    private async Task<string[]> RunAsync(string sdk, string calls)
    {
        if (sdk == "typescript")
        {
            await using var agent = Sample.Start(service, "node", [Path.Combine(LiveService.Root, "tests/npm/calls.mjs"), calls, TestedPrograms.Cli, "mcp", .. Options]);
            (await agent.ExitAsync()).ShouldBe(0, agent.Output);
            return [.. agent.Output.Split('\n').Where(line => line.StartsWith('"'))];
        }

        await using var client = await McpClients.ConnectAsync(Tool.Transport(service, Options));
        var results = new List<string>();
        foreach (var call in JsonElement.Parse(calls).EnumerateArray())
        {
            var result = await client.CallToolAsync(call.GetProperty("name").GetString()!, call.GetProperty("arguments").Deserialize<Dictionary<string, object?>>());
            results.Add(string.Join(' ', result.Content.OfType<TextContentBlock>().Select(block => block.Text)));
        }

        return [.. results];
    }
}
