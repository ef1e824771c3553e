using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Login;

/// <summary>Commands that wait on the real server while their workload tokens expire.</summary>
[Trait("Tier", "Release")]
public sealed class TokenExpiryTests : IAsyncLifetime, IDisposable
{
    private static readonly TimeSpan ShortLifetime = TimeSpan.FromSeconds(5);

    private readonly LocalIssuer issuer = new();
    private readonly ScratchFolder folder = new();
    private readonly HttpListener gitHub = new();
    private readonly string gitHubUrl = $"http://127.0.0.1:{Ports.Free()}/";
    private readonly List<Shell> shells = [];
    private readonly RealService service;
    private volatile string token = "";

    public TokenExpiryTests() =>
        service = new RealService { MoreSettings = issuer.Settings("deploy", "repository_id", PlatformClaims.RepositoryId, ["run_id"]) };

    public Task InitializeAsync() => service.InitializeAsync();

    public Task DisposeAsync() => service.DisposeAsync();

    public void Dispose()
    {
        shells.ForEach(shell => shell.Dispose());
        gitHub.Close();
        folder.Dispose();
        issuer.Dispose();
    }

    [Fact]
    public async Task Waits_outlive_three_expiries_and_can_still_cancel_and_report()
    {
        using var ann = new Approver(service);
        _ = ServeTokensAsync();
        Rotate(ShortLifetime);
        var file = ("APPROVALS_TOKEN_FILE", folder.PathOf("token"));
        var audience = ("APPROVALS_OIDC_AUDIENCE", LocalIssuer.Audience);
        var run = Start("approvals run --title run -- echo deployed", file);
        var cancelled = Start("exec approvals request --title cancelled --wait --cancel-on-exit", audience);
        var watch = Start("""approvals watch "$(approvals request --title watch -o json | cut -d '"' -f 4)" """, audience);
        var workflow = Start(
            """approvals workflow run - <<< '{"id":"w","jobs":[{"id":"a","type":"approval","config":{"title":"workflow"}}]}'""", audience);
        const string Call = """{"hook_event_name":"PreToolUse","tool_name":"Bash","tool_input":{"command":"ls"}}""";
        var hook = Start($"approvals hook claude-code --wait 5m <<< '{Call}'", file);

        // An expiry counts only if every command was already waiting.
        var pending = new Dictionary<string, string>(StringComparer.Ordinal);
        var expiries = 0;
        for (var round = 0; expiries < 3; round++)
        {
            round.ShouldBeLessThan(20, string.Concat(shells.Select(shell => shell.Error + shell.Output)));
            var items = (await ann.GetAsync("pending"))["items"]!.AsArray();
            pending = items.ToDictionary(item => (string)item!["title"]!, item => (string)item!["id"]!, StringComparer.Ordinal);
            await Eventually.Async(IsRefusedAsync);
            Rotate(ShortLifetime);
            expiries += pending.Count == shells.Count ? 1 : 0;
        }

        Rotate(TimeSpan.FromMinutes(5));
        cancelled.Send("TERM");
        (await cancelled.EndAsync()).Exit.ShouldBe(143, cancelled.Error);
        ((string?)(await ann.GetAsync(pending["cancelled"]))["status"]).ShouldBe("cancelled");
        foreach (var (_, id) in pending.Where(request => request.Key != "cancelled"))
            await ann.ApproveAsync(id);
        foreach (var shell in (Shell[])[run, watch, workflow, hook])
            (await shell.EndAsync()).Exit.ShouldBe(0, shell.Error);
        run.Output.ShouldBe("deployed\n");
        hook.Output.ShouldContain("\"allow\"");
        var shown = (await Start($"approvals show {pending["run"]}", file).EndAsync()).Output;
        shown.ShouldMatch(@"Result +succeeded, as reported by service:deploy[\s\S]*Verified by +https://token[\s\S]*repository: acme/shop");
    }

    private Shell Start(string script, (string Name, string Value) source)
    {
        shells.Add(new Shell(
            script,
            source,
            ("APPROVALS_URL", service.Url),
            ("APPROVALS_TOKEN", ""),
            ("XDG_CONFIG_HOME", folder.Root),
            ("HOME", folder.Root),
            ("ACTIONS_ID_TOKEN_REQUEST_URL", gitHubUrl),
            ("ACTIONS_ID_TOKEN_REQUEST_TOKEN", "request-token")));
        return shells[^1];
    }

    private void Rotate(TimeSpan lifetime)
    {
        token = issuer.Token(PlatformClaims.GitHub(), lifetime: lifetime);
        File.Move(folder.Write("next", token), folder.PathOf("token"), overwrite: true);
    }

    private async Task<bool> IsRefusedAsync()
    {
        using var http = new HttpClient { DefaultRequestHeaders = { Authorization = new("Bearer", token) } };
        using var answer = await http.GetAsync(new Uri(service.Url + "/api/me"));
        return answer.StatusCode == HttpStatusCode.Unauthorized;
    }

    /// <summary>Plays the token endpoint of GitHub Actions until the listener is closed.</summary>
    private async Task ServeTokensAsync()
    {
        gitHub.Prefixes.Add(gitHubUrl);
        gitHub.Start();
        while (gitHub.IsListening)
        {
            var context = await gitHub.GetContextAsync();
            context.Response.Close(Encoding.UTF8.GetBytes(new JsonObject { ["value"] = token }.ToJsonString()), willBlock: false);
        }
    }
}
