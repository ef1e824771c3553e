using System.Net.Http.Json;
using System.Text.Json;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Commands;

/// <summary><c>approvals deployments</c> against the real server.</summary>
[Trait("Tier", "CI")]
public sealed class DeploymentsTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    private static readonly string Root = Tokens.Create("root", ["operator", "requester"], []);

    private readonly HttpClient http = new()
    {
        BaseAddress = new Uri(service.Url),
        DefaultRequestHeaders = { Authorization = new("Bearer", Root) },
    };

    public void Dispose() => http.Dispose();

    [Fact]
    public async Task One_command_says_what_is_live_what_failed_and_what_waits_for_whom()
    {
        await SendAsync(HttpMethod.Put, "policies/staging", new { environment = "staging", autoApprove = true });
        await SendAsync(HttpMethod.Put, "policies/hotfix", new { environment = "production", autoApprove = true });
        await SendAsync(HttpMethod.Put, "policies/production", new { environment = "production", approvers = (string[])["user:ann"] });
        await DeployAsync("hotfix", 'a', "succeeded");
        await DeployAsync("staging", 'b', "succeeded");
        await DeployAsync("hotfix", 'b', "failed");
        await AskAsync("production", 'c');

        var overview = await RunAsync("deployments");
        var runs = await RunAsync("deployments", "--service", "shop", "--environment", "production", "--runs");
        var json = await RunAsync("deployments", "-o", "json");

        overview.Output.ShouldMatch(@"shop +staging +live +bbbbbbb +Change b +\w+ ago +\(automatic\)");
        overview.Output.ShouldMatch("shop +production +live, differs from staging +aaaaaaa");
        overview.Output.ShouldMatch("shop +production +failed +bbbbbbb");
        overview.Output.ShouldMatch("shop +production +waiting for ann +ccccccc");
        runs.Output.ShouldMatch(@"production +failed +bbbbbbb .*\n.*production +succeeded +aaaaaaa");
        runs.Output.ShouldNotContain("staging");
        JsonElement.Parse(json.Output).GetProperty("items")[1].GetProperty("live").GetProperty("ref").GetString().ShouldBe("main");
    }

    [Fact]
    public async Task Runs_need_a_service_and_an_empty_overview_says_why()
    {
        (await RunAsync("deployments", "--runs")).Exit.ShouldBe(2);
        (await RunAsync("deployments", "--service", "none")).Error.ShouldContain("No deployments were found.");
    }

    private Task<Run> RunAsync(params string[] command) => Run.Async(service, Root, command);

    private async Task<string> AskAsync(string policy, char commit)
    {
        var commits = new[] { new { id = new string(commit, 40), subject = $"Change {commit}", at = "2026-01-01T00:00:00Z" } };
        var source = new { @ref = "main", commits };
        var created = await SendAsync(HttpMethod.Post, "approvals", new { policy, service = "shop", source });
        return created.GetProperty("id").GetString()!;
    }

    private async Task DeployAsync(string policy, char commit, string outcome)
    {
        var id = await AskAsync(policy, commit);
        await SendAsync(HttpMethod.Post, $"approvals/{id}/start", new { reportsResult = true });
        await SendAsync(HttpMethod.Post, $"approvals/{id}/result", new { outcome });
    }

    private async Task<JsonElement> SendAsync(HttpMethod method, string path, object body)
    {
        using var request = new HttpRequestMessage(method, "/api/" + path) { Content = JsonContent.Create(body) };
        using var response = await http.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        response.IsSuccessStatusCode.ShouldBeTrue(text);
        return JsonElement.Parse(text);
    }
}
