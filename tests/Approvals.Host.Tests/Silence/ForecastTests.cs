using System.Net;
using System.Text.RegularExpressions;
using Approvals.Application.ConfirmLinks;
using Approvals.Channels.Email;
using Approvals.Channels.Tests.Slack;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Scim;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Silence;

/// <summary>What pages and messages say about a request that approves on timeout, before and after its deadline.</summary>
[Trait("Tier", "CI")]
public sealed partial class ForecastTests
{
    private const string Ann = "ann@example.com";
    private const string Bob = "bob@example.com";
    private const long Hour = 3_600_000;
    private const string Rejection = "rejected, because too few approvers are able to vote near the deadline (1 missing from group:leeds). "
        + "If that changes, it can still be approved without a vote";

    private static readonly (string, string) Scim = ("Auth:Scim:Token", ScimClient.Token);

    [Fact]
    public async Task Request_for_a_misspelled_group_is_rejected_and_every_place_says_so_beforehand()
    {
        await using var slack = await FakeSlack.StartAsync();
        await using var site = BrowserTestHost.Start(
            Scim, ("Channels:Default", "slack"), ("Channels:Slack:BotToken", FakeSlack.Token), ("Channels:Slack:Channel", "C0APPROVALS"),
            ("Channels:Slack:SigningSecret", FakeSlack.Secret), ("Channels:Slack:BaseUrl", slack.Url.ToString()));
        await ProvisionAsync(site);
        using var ann = await site.SignedInAsync(Ann, "approver");
        using var root = await site.SignedInAsync("root@example.com", "operator, requester");
        object[] stages = [new { rules = new[] { RuleOf("group:leeds"), RuleOf("user:" + Ann) } }];

        var id = await CreateUnderPolicyAsync(root, "slow", stages, Hour);

        foreach (var path in await PlacesAsync(site, id))
            (await TextAsync(ann, path)).ShouldContain(Rejection, customMessage: path);
        (await TextAsync(ann, "/approvals/" + id)).ShouldNotContain("if nobody decides in time");
        await Eventually.Async(() => Task.FromResult(slack.CallsOf("chat.postMessage")
            .Any(call => call.Body.ToString().Contains("then " + Rejection, StringComparison.Ordinal))));

        var due = await CreateUnderPolicyAsync(root, "fast", stages, timeoutMs: 1);
        var decision = (await root.GetAsync($"/api/approvals/{due}/decision?wait=60")).Json.GetProperty("decision");
        decision.GetProperty("outcome").GetString().ShouldBe("rejected");
        decision.GetProperty("reason").GetString()!.ShouldContain("1 missing from group:leeds");
    }

    [Fact]
    public async Task Every_place_says_whether_the_deadline_approves_or_opens_the_next_stage()
    {
        await using var site = BrowserTestHost.Start(Scim);
        await ProvisionAsync(site);
        using var ann = await site.SignedInAsync(Ann, "approver");
        using var rita = await site.SignedInAsync("rita@example.com", "requester");
        object[] stages = [new { rules = new[] { RuleOf("group:leads") } }, new { rules = new[] { RuleOf("group:finance") } }];

        foreach (var (count, words) in new[] { (2, "moved to the next stage"), (1, "approved") })
        {
            var id = await CreateAsync(rita, new { title = "Pay", stages = stages[..count], timeoutMs = Hour, timeoutAction = "approve" });
            foreach (var path in await PlacesAsync(site, id))
                (await TextAsync(ann, path)).ShouldMatch($"(then|Will be|the request is|\"atDeadline\":\") ?{words}(?! only)", path);
        }
    }

    [Fact]
    public async Task Comment_form_warns_an_approver_and_every_place_then_forecasts_a_rejection()
    {
        const string Warning = "If you comment, the timeout cannot approve this request until you approve it.";
        await using var site = BrowserTestHost.Start(Scim);
        await ProvisionAsync(site);
        using var ann = await site.SignedInAsync(Ann, "approver");
        using var rita = await site.SignedInAsync("rita@example.com", "requester");
        object[] stages = [new { rules = new[] { RuleOf("group:leads") } }];
        var id = await CreateAsync(rita, new { title = "Pay", stages, timeoutMs = Hour, timeoutAction = "approve" });
        (await TextAsync(ann, "/approvals/" + id)).ShouldContain(Warning);
        (await TextAsync(rita, "/approvals/" + id)).ShouldNotContain(Warning);

        await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/comments", new { text = "Do not run until you answer" });

        foreach (var path in await PlacesAsync(site, id))
        {
            var text = await TextAsync(ann, path);
            text.ShouldContain("rejected, because an approver has commented without approving", customMessage: path);
            text.ShouldNotContain("Will be approved", customMessage: path);
        }
    }

    [Fact]
    public async Task Person_whose_silence_passed_a_stage_can_only_reject_and_the_decision_names_both_causes()
    {
        await using var site = BrowserTestHost.Start(Scim);
        await ProvisionAsync(site);
        using var ann = await site.SignedInAsync(Ann, "approver");
        using var bob = await site.SignedInAsync(Bob, "approver");
        using var root = await site.SignedInAsync("root@example.com", "operator, requester");
        object[] stages =
        [
            new { name = "Lead", timeoutMs = 1, rules = new[] { RuleOf("group:leads") } },
            new { name = "Finance", timeoutMs = Hour, rules = new[] { RuleOf("group:finance") } },
        ];
        var id = await CreateUnderPolicyAsync(root, "pay", stages, Hour);
        var page = "/approvals/" + id;
        await Eventually.Async(async () => (await root.GetAsync("/api" + page)).Json.GetProperty("stage").GetInt32() == 1);
        var revision = (await root.GetAsync("/api" + page)).Json.GetProperty("revision").GetInt32();

        foreach (var path in new[] { page, "/embed/cards/" + id, await LinkAsync(site, id, revision) })
        {
            // The inbox beside the request has the buttons for bulk votes.
            var html = (await ann.GetAsync(path)).Text.Split("<article class=\"review\"")[^1];
            html.ShouldContain("your silence has already counted as approval of an earlier one. You can still reject", customMessage: path);
            html.ShouldMatch("(value|data-ask)=\"reject\"", path);
            html.ShouldNotMatch("(value|data-ask)=\"approve\"", path);
        }

        var pending = await TextAsync(bob, page);
        pending.ShouldContain("Lead: passed by timeout");
        pending.ShouldContain("Moved on to stage 2, “Finance”, because nobody objected before the deadline");
        await bob.CallAsync(HttpMethod.Post, $"/api{page}/approve", new { });
        var decided = await TextAsync(bob, page);
        decided.ShouldMatch("Approved by .{1,60} after an earlier stage passed by timeout");
        decided.ShouldNotContain("because the deadline passed");
        (await TextAsync(root, "/history")).ShouldContain("after a timeout");
    }

    /// <summary>Ann is the only lead. Ann and Bob are in the finance group.</summary>
    private static async Task ProvisionAsync(BrowserTestHost site)
    {
        using var http = new HttpClient { BaseAddress = site.Url };
        var directory = new ScimClient(http);
        var ann = await directory.CreateUserAsync(Ann);
        await directory.AddAsync(await directory.CreateGroupAsync("leads"), ann);
        await directory.AddAsync(await directory.CreateGroupAsync("finance"), ann, await directory.CreateUserAsync(Bob));
    }

    private static object RuleOf(string approver) => new { from = new[] { approver } };

    private static async Task<string> CreateUnderPolicyAsync(BrowserClient root, string policy, object[] stages, long timeoutMs)
    {
        var terms = new { requesters = new[] { "*" }, stages, timeoutMs, timeoutAction = "approve" };
        await root.CallAsync(HttpMethod.Put, "/api/policies/" + policy, terms);
        return await CreateAsync(root, new { title = "Pay", policy });
    }

    private static async Task<string> CreateAsync(BrowserClient requester, object body)
    {
        var created = await requester.CallAsync(HttpMethod.Post, "/api/approvals", body);
        created.Json.TryGetProperty("id", out var id).ShouldBeTrue(created.Text);
        return id.GetString()!;
    }

    private static async Task<string[]> PlacesAsync(BrowserTestHost site, string id) =>
        ["/approvals/" + id, "/", "/embed/cards/" + id, $"/api/approvals/{id}/content", await LinkAsync(site, id, revision: 1)];

    private static async Task<string> LinkAsync(BrowserTestHost site, string id, int revision)
    {
        var text = Guid.NewGuid().ToString("N");
        var token = new ConfirmToken(Guid.Parse(id), Principal.User(Ann), revision);
        var tokens = site.Services.GetRequiredService<IConfirmTokens>();
        await tokens.AddAsync(ConfirmLinkIssuer.DigestOf(text), token, TimeSpan.FromDays(1), default);
        return "/r/" + text;
    }

    private static async Task<string> TextAsync(BrowserClient reader, string path) =>
        WebUtility.HtmlDecode(Tag.Replace((await reader.GetAsync(path)).Text, ""));

    [GeneratedRegex("<[^>]*>", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Tag { get; }
}
