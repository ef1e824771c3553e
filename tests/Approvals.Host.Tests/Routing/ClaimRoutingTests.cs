using System.Net;
using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Routing;

/// <summary>Conditions on claims through the API, with the tokens of a local issuer.</summary>
[Trait("Tier", "CI")]
public sealed class ClaimRoutingTests(ClaimRoutingTests.Site site) : IClassFixture<ClaimRoutingTests.Site>
{
    private const string Preview = "/api/approvals/preview";
    private const string Policy = """
        {"requesters":["service:shop-deploy"],"stages":[
          {"name":"Release","rules":[{"min":1}]},
          {"name":"Security","when":{"claim":"/ref","op":"ne","value":"refs/heads/main"},"rules":[{"min":1}]}]}
        """;

    private static readonly User Root = User.Of("root@company.com", ["operator"]);
    private static readonly object Body = new { title = "Deploy", policy = "deploy", context = new { @ref = "refs/heads/main" } };

    private Service Service => site.Service;

    [Fact]
    public async Task Job_is_routed_previewed_and_replayed_by_its_own_claims_until_they_are_erased()
    {
        const string Branch = "refs/heads/<b>secret-fix";
        const string Explanation = $"Security approval is required because verified claim ref (\"{Branch}\") is not \"refs/heads/main\".";
        var job = site.Job(Branch);

        ExplanationIn(await Service.PostAsync(site.Job("refs/heads/main"), Preview, Body)).ShouldContain("is not required");
        ExplanationIn(await Service.PostAsync(job, Preview, Body)).ShouldBe(Explanation);
        var approval = await Service.CreateAsync(job, Body);
        ExplanationIn(await approval.Get(job)).ShouldBe(Explanation);
        var page = (await Service.GetAsync(Root, "/approvals/" + approval.Id)).Expect(200).Text;
        page.ShouldNotContain("<b>secret-fix");
        WebUtility.HtmlDecode(page).ShouldContain(Explanation);
        (await ReplayAsync()).ShouldContain(approval.Id);

        (await approval.Post(job, "/cancel")).Expect(200);
        (await approval.Post(Root, "/erase", new { reason = "Requested" })).Expect(200);

        ExplanationIn(await approval.Get(Root)).ShouldBe("Security approval is required.");
        (await approval.Get(Root, "/audit")).Expect(200).Text.ShouldNotContain("secret-fix");
        (await ReplayAsync()).ShouldNotContain(approval.Id);
    }

    [Theory]
    [InlineData("refs/heads/main", null, "is not required")]
    [InlineData("refs/heads/fix", "user:ann@company.com", "is required")]
    public async Task Operator_previews_a_policy_with_sample_claims(string gitRef, string? initiator, string expected)
    {
        var body = new { title = "Deploy", policy = "deploy", initiator };

        var preview = await Service.PostAsync(Root, Preview + Sample($$"""{"ref":"{{gitRef}}"}"""), body);

        ExplanationIn(preview).ShouldStartWith($"Security approval {expected} because verified claim ref");
    }

    [Fact]
    public async Task Sample_claims_are_refused_for_a_create_and_for_other_roles()
    {
        var sample = Sample("""{"ref":"refs/heads/main"}""");
        var job = site.Job("refs/heads/fix");
        var both = User.Of("both@company.com", ["operator", "requester"]);

        (await Service.PostAsync(job, Preview + sample, Body)).ExpectProblem(403, "forbidden");
        (await Service.PostAsync(job, "/api/approvals" + sample, Body)).Expect(400).Text.ShouldContain("sampleClaims");
        (await Service.PostAsync(both, "/api/approvals" + sample, new { title = "A" })).Expect(400).Text.ShouldContain("sampleClaims");
        (await Service.PostAsync(Root, Preview + Sample("[]"), Body)).Expect(400).Text.ShouldContain("Must be a JSON object");
        (await Service.PostAsync(Root, Preview + sample, new { title = "A" })).Expect(400).Text.ShouldContain("Specify the policy");
    }

    private static string Sample(string claims) => "?sampleClaims=" + Uri.EscapeDataString(claims);

    private static string ExplanationIn(Reply reply) =>
        reply.Expect(200).Json.GetProperty("routing")[0].GetProperty("explanation").GetString()!;

    /// <summary>Replays a draft that approves every request with a verified repository, and returns the affected requests.</summary>
    private async Task<string> ReplayAsync()
    {
        var draft = JsonNode.Parse(Policy)!;
        draft["autoApprove"] = JsonNode.Parse("""{"claim":"/repository","op":"exists"}""");
        var pages = "";
        string? cursor = null;
        do
        {
            var query = cursor is null ? "" : "?cursor=" + Uri.EscapeDataString(cursor);
            var page = (await Service.PostAsync(Root, "/api/policies/deploy/replay" + query, draft)).Expect(200);
            pages += page.Json.GetProperty("items").GetRawText();
            cursor = page.Json.GetProperty("nextCursor").GetString();
        }
        while (cursor is not null);
        return pages;
    }

    /// <summary>A server that trusts the local issuer and has the policy.</summary>
    public sealed class Site : IAsyncLifetime, IDisposable
    {
        private readonly LocalIssuer issuer = new();

        public Service Service { get; private set; } = null!;

        public User Job(string gitRef) => new("shop-deploy", issuer.Token(PlatformClaims.GitHub(gitRef: gitRef)));

        public async Task InitializeAsync()
        {
            var settings = issuer.Settings("shop-deploy", "repository_id", PlatformClaims.RepositoryId);
            Service = new Service("sqlite", null, [.. settings.Select(setting => (setting.Key, setting.Value!))]);
            (await Service.SendAsync(Root, HttpMethod.Put, "/api/policies/deploy", JsonNode.Parse(Policy))).Expect(201);
        }

        public async Task DisposeAsync() => await Service.DisposeAsync();

        public void Dispose() => issuer.Dispose();
    }
}
