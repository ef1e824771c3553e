using System.Text.Json;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Starting;

[Collection(WithTokenIssuingNodes.Name)]
[Trait("Tier", "CI")]
public sealed class SourceApiTests(TokenIssuingNodes nodes)
{
    private static readonly User Root = User.Of("root@company.com", ["operator"]);
    private static readonly User Ci = User.Of("source-ci@company.com", ["requester"]);
    private static readonly User Ann = User.Approver("ann@company.com");
    private static readonly string[] Approvers = ["user:ann@company.com"];

    private readonly string concurrency = Guid.NewGuid().ToString("N");

    [Fact]
    public async Task Jobs_with_different_clone_depths_share_a_request()
    {
        var created = (await CreateAsync(Sources.At(3, repository: "https://ci:secret@github.com/acme/shop"), "run-1")).Expect(201);

        (await CreateAsync(Sources.At(3, depth: 1), "run-1")).Expect(200).String("id").ShouldBe(created.String("id"));
        (await CreateAsync(source: null, "run-1")).Expect(200).String("id").ShouldBe(created.String("id"));

        var source = created.Json.GetProperty("source");
        source.GetProperty("repository").GetString().ShouldBe("https://github.com/acme/shop");
        source.GetProperty("commits").GetArrayLength().ShouldBe(3);
        var listed = (await nodes.One.GetAsync(Ann, "/api/approvals/pending?q=" + concurrency)).Json.GetProperty("items");
        listed.EnumerateArray().ShouldHaveSingleItem().GetProperty("source").GetProperty("commits").GetArrayLength().ShouldBe(1);
    }

    [Theory]
    [InlineData("{}", "source.commits")]
    [InlineData("""{"commits":[]}""", "source.commits")]
    [InlineData("""{"commits":[null]}""", "source.commits[0]")]
    [InlineData("""{"commits":[{"id":"abc1234","at":"2020-03-02T10:00:00Z"}]}""", "source.commits[0].id")]
    [InlineData("""{"commits":[{"id":"ID","at":"2020-03-02 10:00"}]}""", "source.commits[0].at")]
    [InlineData("""{"commits":[{"id":"ID","at":"2020-03-02T10:00:00Z","subject":"\u001b[2J"}]}""", "source.commits[0].subject")]
    public async Task Invalid_source_is_refused_with_its_field(string json, string field)
    {
        var refused = await CreateAsync(JsonElement.Parse(json.Replace("ID", Sources.IdOf(1), StringComparison.Ordinal)));

        refused.Expect(400).Text.ShouldContain(field);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Slow_build_cancels_no_newer_commit_whichever_is_processed_first(bool compares)
    {
        var newest = await AskAsync(compares ? Sources.Compared(3) : Sources.At(3));
        var oldest = await AskAsync(compares ? Sources.Compared(1, 3) : Sources.At(1));
        var middle = await AskAsync(compares ? Sources.Compared(2, 1, 3) : Sources.At(2));

        foreach (var id in new[] { middle, oldest, newest })
            await SupersedeAsync(id);

        (await StatusesAsync(newest, oldest, middle)).ShouldBe(["pending", "cancelled", "pending"]);
        (await ChangesAsync(middle)).GetProperty("warning").GetString()!.ShouldContain("goes back from commit c3c3c3c");
        await SupersedeAsync(await AskAsync(Sources.At(3)));
        (await StatusesAsync(newest, middle)).ShouldAllBe(status => status == "cancelled");
    }

    [Fact]
    public async Task Request_without_a_source_follows_the_order_of_asking()
    {
        var first = await AskAsync(Sources.At(3));
        var second = await AskAsync(source: null);
        await AskAsync(Sources.At(1));

        await Eventually.Async(async () => (await StatusesAsync(first, second)).All(status => status == "cancelled"));

        (await nodes.One.GetAsync(Ci, $"/api/approvals/{second}/content")).Json.TryGetProperty("changes", out _).ShouldBeFalse();
    }

    [Fact]
    public async Task Summary_says_if_nothing_is_live()
    {
        var first = await AskAsync(Sources.At(1));
        (await SummaryAsync(first)).ShouldBe("This concurrency group has no earlier run.");
        await RunAsync(first, "failed");

        (await SummaryAsync(await AskAsync(Sources.At(1)))).ShouldBe("No recent run in this concurrency group has succeeded.");
        (await SummaryAsync(first)).ShouldBe("This concurrency group has no earlier run.");
    }

    [Fact]
    public async Task Erasure_removes_the_source_and_leaves_the_order_unknown()
    {
        var last = await AskAsync(Sources.At(2, subject: "Remove the account of Erika"));
        await RunAsync(last, "succeeded");

        (await nodes.One.PostAsync(Root, $"/api/approvals/{last}/erase", new { reason = "Asked to." })).Expect(200);

        foreach (var route in new[] { "", "/audit", "/content" })
            (await nodes.One.GetAsync(Root, $"/api/approvals/{last}{route}")).Expect(200).Text.ShouldNotContain("Erika");
        (await SummaryAsync(await AskAsync(Sources.At(1))))!.ShouldStartWith("The changes are unknown");
    }

    [Fact]
    public async Task Reader_who_cannot_open_the_last_run_sees_only_its_commit_and_time()
    {
        await RunAsync(await AskAsync(Sources.At(2, subject: "Confidential merger")), "succeeded");
        string[] approvers = ["user:bob@company.com"];
        var rollback = await nodes.One.CreateAsync(Ci, new { title = "Deploy", approvers, concurrency, source = Sources.At(1) });

        var content = await nodes.Two.GetAsync(User.Approver("bob@company.com"), $"/api/approvals/{rollback.Id}/content");

        content.Text.ShouldNotContain("merger");
        content.Json.GetProperty("warnings")[0].GetString()!.ShouldContain("goes back from commit c2c2c2c, which is live");
    }

    [Theory]
    [InlineData("git@gitlab.com:acme/web/shop.git", null, "https://gitlab.com/acme/web/shop/-/compare/OLD...NEW")]
    [InlineData("git@bitbucket.org:acme/shop.git", null, "https://bitbucket.org/acme/shop/branches/compare/NEW%0DOLD")]
    [InlineData("git@ssh.example.com:a/shop", "https://example.com/a/shop/actions/runs/7", "https://example.com/a/shop/compare/OLD...NEW")]
    [InlineData("https://example.com/a/shop", "https://example.com/a/shop/-/jobs/7", "https://example.com/a/shop/-/compare/OLD...NEW")]
    [InlineData("https://example.com/a/shop", "https://jenkins.example.com/job/shop/7", null)]
    public async Task Comparison_is_linked_where_the_platform_is_known(string repository, string? link, string? expected)
    {
        await RunAsync(await AskAsync(Sources.At(1, repository: repository)), "succeeded");
        var source = Sources.At(2, repository: repository);

        var next = await nodes.One.CreateAsync(Ci, new { title = "Deploy", approvers = Approvers, concurrency, source, link });

        var url = (await ChangesAsync(next.Id)).GetProperty("compareUrl").GetString();
        url.ShouldBe(expected?.Replace("OLD", Sources.IdOf(1)).Replace("NEW", Sources.IdOf(2)));
    }

    private Task<Reply> CreateAsync(object? source, string? key = null) => nodes.One.SendAsync(
        Ci, HttpMethod.Post, "/api/approvals", new { title = "Deploy", approvers = Approvers, concurrency, source },
        ("Idempotency-Key", concurrency + (key ?? Guid.NewGuid().ToString("N"))));

    private async Task<string> AskAsync(object? source) => (await CreateAsync(source)).Expect(201).String("id");

    private async Task RunAsync(string id, string outcome)
    {
        (await nodes.Two.PostAsync(Ann, $"/api/approvals/{id}/approve")).Expect(200);
        var start = new { reportsResult = true };
        (await nodes.One.SendAsync(Ci, HttpMethod.Post, $"/api/approvals/{id}/start", start, ("Idempotency-Key", id))).Expect(200);
        (await nodes.One.PostAsync(Ci, $"/api/approvals/{id}/result", new { outcome })).Expect(200);
    }

    private Task SupersedeAsync(string id) => Supersessions.RepeatAsync(nodes.One.Services, id);

    private Task<string[]> StatusesAsync(params string[] ids) =>
        Task.WhenAll(ids.Select(async id => (await nodes.Two.GetAsync(Ci, "/api/approvals/" + id)).String("status")));

    private async Task<JsonElement> ChangesAsync(string id) =>
        (await nodes.Two.GetAsync(Ci, $"/api/approvals/{id}/content")).Expect(200).Json.GetProperty("changes");

    private async Task<string?> SummaryAsync(string id) => (await ChangesAsync(id)).GetProperty("summary").GetString();
}
