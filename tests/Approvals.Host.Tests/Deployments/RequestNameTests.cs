using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using static Approvals.Host.Tests.Deployments.DeploymentServers;

namespace Approvals.Host.Tests.Deployments;

/// <summary>Pipelines give every request the same title, so each place also names the service and the change.</summary>
[Trait("Tier", "CI")]
public sealed class RequestNameTests(DeploymentServers.OnSqlite servers) : IClassFixture<DeploymentServers.OnSqlite>
{
    private readonly ServiceDeployments shop = new(servers);

    private string Change => $"{shop.Service} in production: Change 2";

    private string Name => $"./deploy.sh · {Change}";

    [Theory]
    [InlineData("'title':'./deploy.sh','service':'NAME',SOURCE", "./deploy.sh · NAME in production: Change 2")]
    [InlineData("'title':'./deploy.sh','service':'NAME'", "./deploy.sh · NAME in production")]
    [InlineData("'title':'./deploy.sh','concurrency':'NAME-production',SOURCE", "./deploy.sh · NAME in production: Change 2")]
    [InlineData("'title':'./deploy.sh',SOURCE", "./deploy.sh · Change 2")]
    [InlineData("'service':'NAME',SOURCE", "Deploy NAME to production · Change 2")]
    [InlineData("'service':'NAME','concurrency':'eu',SOURCE", "Deploy NAME to production · eu: Change 2")]
    [InlineData("'service':'NAME','rollback':true,SOURCE", "Roll back NAME in production · Change 2")]
    [InlineData("'service':'NAME'", null)]
    [InlineData("'title':'Refund'", null)]
    public async Task Api_sends_the_name_if_it_says_more_than_the_title(string members, string? name)
    {
        var source = $"'source':{JsonSerializer.Serialize(Sources.At(2))}";
        var json = $"{{{members}}}".Replace("NAME", shop.Service).Replace("SOURCE", source).Replace('\'', '"');

        var created = (await shop.SendAsync(Production, JsonElement.Parse(json))).Expect(201);

        var read = await servers.One.GetAsync(Ann, $"/api/approvals/{created.String("id")}");
        var pending = (await servers.One.GetAsync(Ann, "/api/approvals/pending?limit=100")).Json.GetProperty("items");
        var listed = pending.EnumerateArray().Single(item => item.GetProperty("id").GetString() == created.String("id"));
        foreach (var approval in new[] { created.Json, read.Json, listed })
        {
            var sent = approval.TryGetProperty("displayName", out var found) ? found.GetString() : null;
            sent.ShouldBe(name?.Replace("NAME", shop.Service));
            approval.GetProperty("title").GetString()!.ShouldNotContain("·");
        }
    }

    [Fact]
    public async Task Request_without_an_environment_is_named_by_its_concurrency_and_its_masked_subject()
    {
        var secret = new string('7', 36);
        var body = new { title = "./deploy.sh", concurrency = shop.Service, source = Sources.At(2, subject: $"Use ghp_{secret}") };

        var name = (await shop.SendAsync(Plain, body)).Expect(201).String("displayName");

        name.ShouldStartWith($"./deploy.sh · {shop.Service}: Use ");
        name.ShouldNotContain(secret);
    }

    [Theory]
    [InlineData("/approvals/ID", "Approve NAME?")]
    [InlineData("/approvals/ID", "Reject NAME?")]
    [InlineData("/approvals/ID/approve", "Approve NAME?")]
    [InlineData("/approvals/ID/reject", "Reject NAME?")]
    [InlineData("/approvals/ID/request-changes", "NAME")]
    [InlineData("/approvals/ID/context", "NAME")]
    [InlineData("/approvals/ID/timeline", "NAME")]
    [InlineData("/embed/cards/ID", "Approve “NAME”?")]
    [InlineData("/embed/cards/ID", "Reject “NAME”?")]
    public async Task Dialog_or_page_names_the_service_and_the_change(string path, string text)
    {
        var id = await AskAsync();

        TextOf(await PageAsync(Ann, path.Replace("ID", id))).ShouldContain(text.Replace("NAME", Name), Case.Sensitive);
    }

    [Fact]
    public async Task Page_of_a_deployment_without_a_source_names_the_service_in_its_heading()
    {
        var id = (await shop.SendAsync(Production, new { title = "./deploy.sh", service = shop.Service })).Expect(201).String("id");

        TextOf(Element(await PageAsync(Ann, $"/approvals/{id}"), "article", "review", "h1"))
            .ShouldEndWith($"./deploy.sh · {shop.Service} in production");
    }

    [Fact]
    public async Task Waiting_longest_names_the_service_and_the_change()
    {
        await using var server = new Service("sqlite", null, []);
        var body = new { title = "./deploy.sh", approvers = new[] { $"user:{Ann.Name}" }, concurrency = "cart", source = Sources.At(2) };
        await server.CreateAsync(User.Of("ci@company.com", ["requester"]), body);

        var page = (await server.GetAsync(Root, "/statistics")).Expect(200).Text;

        TextOf(page).ShouldMatch(@"Waiting longest.*\./deploy\.sh ?cart: Change 2");
    }

    [Fact]
    public async Task Policy_replay_names_the_service_and_the_change()
    {
        var id = await shop.ApproveAsync(await CreateAsync());
        var draft = new { approvers = (string[])["user:bob@company.com"], environment = "production" };

        var replay = (await servers.One.PostAsync(Root, "/api/policies/production/replay", draft)).Expect(200);

        var item = replay.Json.GetProperty("items").EnumerateArray().Single(item => item.GetProperty("id").GetString() == id);
        item.GetProperty("displayName").GetString().ShouldBe(Name);
        item.GetProperty("title").GetString().ShouldBe("./deploy.sh");
    }

    [Fact]
    public async Task Erased_deployment_is_named_by_its_service_and_commit()
    {
        var id = await shop.DeployAsync(Production, 2);

        (await servers.One.PostAsync(Root, $"/api/approvals/{id}/erase", new { reason = "Asked to." })).Expect(200);

        var row = TextOf(await HistoryRowAsync(id));
        row.ShouldContain(shop.Service);
        row.ShouldContain("commit c2c2c2c");
        row.ShouldNotContain("Change 2");
    }

    [Theory]
    [InlineData(null, false, "Approved")]
    [InlineData("succeeded", false, "Succeeded")]
    [InlineData("failed", false, "Failed")]
    [InlineData("failed", true, "Failed")]
    [InlineData(null, true, "Revoked")]
    public async Task History_row_has_the_name_and_one_state(string? outcome, bool isRevoked, string state)
    {
        var id = await shop.ApproveAsync(await CreateAsync());
        if (outcome is not null)
        {
            (await shop.StartAsync(Production, id)).Expect(200);
            (await shop.ReportAsync(Production, id, outcome)).Expect(200);
        }

        if (isRevoked)
            (await servers.One.PostAsync(Ann, $"/api/approvals/{id}/revoke", new { reason = "Not today." })).Expect(200);

        var row = TextOf(await HistoryRowAsync(id));

        string[] states = ["Approved", "Succeeded", "Failed", "Revoked"];
        states.Where(word => row.Contains(word, StringComparison.Ordinal)).ShouldBe([state]);
        row.ShouldContain(Change);
        row.ShouldContain("for bob-gh");
        row.ShouldNotMatch("says|started it|reports");
    }

    [Fact]
    public async Task Failed_run_stays_failed_in_History_after_a_newer_run_and_its_page_names_the_reporter()
    {
        var failed = await shop.DeployAsync(Production, 2, "failed");

        await shop.DeployAsync(Production, 3);

        TextOf(await HistoryRowAsync(failed)).ShouldContain("Failed", Case.Sensitive);
        TextOf(await PageAsync(Ann, $"/approvals/{failed}")).ShouldMatch("Failed Reported by .*production");
    }

    private static string TextOf(string html)
    {
        var text = Regex.Replace(html, "<head>.*?</head>|<[^>]*>", "", RegexOptions.Singleline, Timeout.InfiniteTimeSpan);
        return Regex.Replace(WebUtility.HtmlDecode(text), @"\s+", " ", RegexOptions.None, Timeout.InfiniteTimeSpan);
    }

    private static string Element(string html, string tag, string attribute, string lastTag) =>
        Regex.Match(html, $"<{tag} [^>]*\"{attribute}\".*?</{lastTag}>", RegexOptions.Singleline, Timeout.InfiniteTimeSpan).Value;

    private async Task<Reply> CreateAsync()
    {
        var source = Sources.At(2);
        var body = new { title = "./deploy.sh", service = shop.Service, initiator = "user:bob-gh", context = new { build = 1 }, source };
        return (await shop.SendAsync(Production, body)).Expect(201);
    }

    private async Task<string> AskAsync() => (await CreateAsync()).String("id");

    private async Task<string> PageAsync(User reader, string path) => (await servers.One.GetAsync(reader, path)).Expect(200).Text;

    private async Task<string> HistoryRowAsync(string id) => Element(await PageAsync(Root, "/history"), "tr", $"h-{id}", "tr");
}
