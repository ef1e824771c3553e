using System.Text.Json.Nodes;
using Approvals.Cli.Login;
using Approvals.Cli.Mcp;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Login;

/// <summary>Which token the CLI sends, and how it shows the workload behind a token.</summary>
public sealed class TokenSourceTests : IDisposable
{
    private const string Read = $"GET /api/approvals/{FakeService.Id}";

    private readonly FakeService service = new();
    private readonly ScratchFolder folder = new();
    private readonly Dictionary<string, string> environment = new(StringComparer.Ordinal) { ["APPROVALS_URL"] = "http://service" };

    public void Dispose()
    {
        service.Dispose();
        folder.Dispose();
    }

    [Theory]
    [InlineData("show", FakeService.Id)]
    [InlineData("whoami")]
    public async Task First_configured_source_provides_the_token(params string[] line)
    {
        service.On(Read, FakeService.Approval()).On("GET /api/me", """{"principal":"service:ci","roles":[],"groups":[]}""");
        environment["XDG_CONFIG_HOME"] = folder.Root;
        new SavedLogin(new ServerToken("http://service/", "saved"), null).Write(folder.PathOf("approvals/login.json"));
        (await SentAsync(line)).ShouldBe("Bearer saved");

        environment["APPROVALS_OIDC_AUDIENCE"] = "https://approvals.example.com";
        service.Calls.Clear();
        var run = await Run.WithEnvironmentAsync(service, environment, line);
        (run.Exit, service.Calls.Count).ShouldBe((1, 0));
        run.Error.ShouldContain("id-token: write");

        environment["APPROVALS_TOKEN_FILE"] = folder.Write("token", "file\n");
        (await SentAsync(line)).ShouldBe("Bearer file");
        environment["APPROVALS_TOKEN"] = "variable";
        (await SentAsync(line)).ShouldBe("Bearer variable");
        (await SentAsync([.. line, "--token", "option"])).ShouldBe("Bearer option");
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData("https://approvals.example.com", true)]
    public void Upstream_MCP_server_gets_no_source_of_the_proxy_token(string? audience, bool losesRequestToken)
    {
        var removed = OtherServer.WithoutCredentials(_ => audience);
        removed.Values.ShouldAllBe(value => value == null);
        ((string[])["APPROVALS_TOKEN", "APPROVALS_TOKEN_FILE", "APPROVALS_OIDC_AUDIENCE"]).ShouldBeSubsetOf(removed.Keys);
        removed.ContainsKey("ACTIONS_ID_TOKEN_REQUEST_TOKEN").ShouldBe(losesRequestToken);
    }

    [Fact]
    public async Task Claims_and_results_are_shown_as_text()
    {
        var approval = JsonNode.Parse(FakeService.Approval("approved"))!;
        approval["workload"] = JsonNode.Parse("""{"issuer":"https://ci.example.com","claims":{"sub":"a\nref: main","pod":{"id":7}}}""");
        approval["result"] = JsonNode.Parse("""{"outcome":"failed","exitCode":3,"message":"[red]\u001b","at":"2026-01-31T09:05:00Z"}""");
        service.On(Read, approval.ToJsonString()).On("GET /api/approvals/history", $$"""{"items":[{{approval.ToJsonString()}}]}""");

        var shown = (await Run.Async(service, "show", FakeService.Id)).Output;
        shown.ShouldMatch(@"Result +failed \(exit code 3\), as reported by service:ci, 2026-01-31 09:05:00Z\n +\[red\]\[U\+001B\]\n");
        shown.ShouldMatch(@"Verified by +https://ci.example.com\nVerified claims +sub: a\[U\+000A\]ref: main\n +pod/id: 7\n");
        var listed = (await Run.Async(service, "history")).Output;
        listed.ShouldMatch(@"DECIDED +REQUESTER +REPORTED RESULT +VERIFIED WORKLOAD\n.* failed \(exit code 3\) +a\[U\+000A\]ref: main\n");
    }

    private async Task<string?> SentAsync(string[] line)
    {
        var run = await Run.WithEnvironmentAsync(service, environment, line);
        run.Exit.ShouldBe(0, run.Error);
        return service.Calls[^1].Authorization;
    }
}
