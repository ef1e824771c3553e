using System.Text;
using System.Text.Json.Nodes;
using Approvals.Host.Configuration;
using Approvals.Host.Tests.Deploy;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.Configuration;

namespace Approvals.Host.Tests.Auth.Workloads;

/// <summary>
/// Starts a server with the entries in <c>docs/integrate/authenticate-ci.md</c>. Only the source of the keys is replaced.
/// </summary>
[Trait("Tier", "CI")]
public sealed class GuideExampleTests(GuideExampleTests.Server server) : IClassFixture<GuideExampleTests.Server>
{
    private const string GitHub = "GitHub Actions";
    private const string GitLab = "GitLab";
    private const string Kubernetes = "Kubernetes";

    private static readonly MarkdownPage Guide = new("docs/integrate/authenticate-ci.md");

    [MatrixTheory(10)]
    [InlineData(GitHub, "{}", 200)]
    [InlineData(GitHub, """{"repository":"acme/renamed"}""", 200)]
    [InlineData(GitHub, """{"repository_id":"999"}""", 401)]
    [InlineData(GitHub, """{"ref":"refs/heads/MAIN"}""", 401)]
    [InlineData(GitHub, """{"ref":"refs/heads/main-2"}""", 401)]
    [InlineData(GitHub, """{"ref":"refs/tags/main","ref_type":"tag"}""", 401)]
    [InlineData(GitHub, """{"event_name":"pull_request","ref":"refs/pull/7/merge","head_ref":"main","base_ref":"main"}""", 401)]
    [InlineData(GitHub, """{"event_name":"pull_request_target"}""", 401)]
    [InlineData(GitHub, """{"event_name":"workflow_run"}""", 401)]
    [InlineData(GitHub, """{"event_name":"issue_comment"}""", 401)]
    [InlineData(GitHub, """{"aud":"https://github.com/acme"}""", 401)]
    [InlineData(GitLab, "{}", 200)]
    [InlineData(GitLab, """{"project_id":"999"}""", 401)]
    [InlineData(GitLab, """{"pipeline_source":"merge_request_event"}""", 401)]
    [InlineData(GitLab, """{"pipeline_source":"external_pull_request_event"}""", 401)]
    [InlineData(GitLab, """{"ref_type":"tag"}""", 401)]
    [InlineData(GitLab, """{"ref_protected":"false"}""", 401)]
    [InlineData(Kubernetes, "{}", 200)]
    [InlineData(Kubernetes, """{"kubernetes.io":{"namespace":"test","serviceaccount":{"name":"deployer"},"pod":{"uid":"1"}}}""", 401)]
    [InlineData(Kubernetes, """{"kubernetes.io":{"namespace":"shop","serviceaccount":{"name":"default"},"pod":{"uid":"1"}}}""", 401)]
    [InlineData(Kubernetes, """{"kubernetes.io":{"namespace":"shop","serviceaccount":{"name":"deployer"}}}""", 401)]
    public async Task Example_accepts_only_the_described_job(string platform, string changes, int status) =>
        (await server.Service.GetAsync(server.Job(platform, changes), "/api/me")).Expect(status);

    [Theory]
    [InlineData(GitHub, """{"run_attempt":"2"}""", """{"run_id":"2"}""")]
    [InlineData(GitLab, """{"job_id":"2"}""", """{"pipeline_id":"2"}""")]
    [InlineData(Kubernetes, "{}", """{"kubernetes.io":{"namespace":"shop","serviceaccount":{"name":"deployer"},"pod":{"uid":"2"}}}""")]
    public async Task Example_keeps_a_request_within_its_run(string platform, string sameRun, string otherRun)
    {
        var approval = await server.Service.CreateAsync(server.Job(platform, "{}"), new { title = "Deploy" });

        (await approval.Get(server.Job(platform, sameRun))).Expect(200);
        (await approval.Get(server.Job(platform, otherRun))).Expect(404);
    }

    [Theory]
    [InlineData(GitHub, """{"actor":"ann"}""")]
    [InlineData(GitLab, """{"user_email":"ann@example.com"}""")]
    public async Task Example_keeps_the_actor_from_voting(string platform, string changes)
    {
        var approval = await server.Service.CreateAsync(server.Job(platform, changes), new { title = "Deploy" });

        (await approval.Approve(User.Approver("ann@example.com"))).ExpectProblem(403, "self-approval");
    }

    [Fact]
    public void Examples_cause_no_warning() => Settings.Read(server.Settings).OtherWarnings().ShouldBeEmpty();

    [Fact]
    public void Environment_variables_equal_the_Kubernetes_example()
    {
        using var folder = new Command();
        var variables = EnvironmentFile.Read(folder.Write("approvals.env", Guide.Blocks("ini").Single()))
            .Where(variable => !variable.Key.EndsWith("JwksFile", StringComparison.Ordinal))
            .Select(variable => (variable.Key.Replace("__", ":", StringComparison.Ordinal), variable.Value));

        var entry = Settings.Read([.. variables]).Auth.Workloads.ShouldHaveSingleItem();

        var example = Settings.Read(server.Settings).Auth.Workloads.Single(other => other.Issuer == entry.Issuer);
        entry.Claims.ShouldBe(example.Claims, ignoreOrder: true);
        entry.SameRun.ShouldBe(example.SameRun);
    }

    public sealed class Server : IAsyncLifetime
    {
        private readonly Dictionary<string, (LocalIssuer Issuer, JsonObject Claims)> platforms = new(StringComparer.Ordinal)
        {
            [GitHub] = (new LocalIssuer(), PlatformClaims.GitHub()),
            [GitLab] = (new LocalIssuer(LocalIssuer.GitLab), PlatformClaims.GitLab()),
            [Kubernetes] = (new LocalIssuer(LocalIssuer.Kubernetes), PlatformClaims.Kubernetes()),
        };

        public Server()
        {
            var entries = platforms.Select(platform => EntryOf(platform.Key, platform.Value.Issuer));
            var json = new JsonObject { ["Auth"] = new JsonObject { ["Workloads"] = new JsonArray([.. entries]) } };
            using var stream = new MemoryStream(Encoding.UTF8.GetBytes(json.ToJsonString()));
            var values = new ConfigurationBuilder().AddJsonStream(stream).Build().AsEnumerable();
            Settings = [.. values.Where(pair => pair.Value is not null).Select(pair => (pair.Key, pair.Value!))];
            Service = new Service("sqlite", null, Settings);
        }

        public Service Service { get; }

        internal (string Key, string Value)[] Settings { get; }

        public User Job(string platform, string changes)
        {
            var claims = platforms[platform].Claims.DeepClone().AsObject();
            foreach (var (name, value) in JsonNode.Parse(changes)!.AsObject())
                claims[name] = value!.DeepClone();
            return new User(platform, platforms[platform].Issuer.Token(claims));
        }

        public Task InitializeAsync() => Task.CompletedTask;

        public async Task DisposeAsync()
        {
            await Service.DisposeAsync();
            foreach (var platform in platforms.Values)
                platform.Issuer.Dispose();
        }

        private static JsonNode EntryOf(string chapter, LocalIssuer issuer)
        {
            var entry = JsonNode.Parse(Guide.Blocks("json", chapter).Single())!["Auth"]!["Workloads"]![0]!.DeepClone();
            entry["JwksFile"] = issuer.JwksFile;
            return entry;
        }
    }
}
