using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Allowances;

/// <summary>Approvers allow more requests like one that they approve, see what it let through, and end it.</summary>
[Collection(WithBrowserTestHost.Name)]
public sealed class AllowancePageTests(SharedBrowserTestHost shared)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);

    private readonly BrowserTestHost site = shared.Site;

    [Fact]
    public async Task Approver_allows_more_like_this_one_sees_what_it_let_through_and_ends_it()
    {
        using var root = await site.SignedInAsync("root-allow@company.com", "operator");
        using var agent = await site.SignedInAsync("agent-allow@company.com", "requester");
        using var ann = await site.SignedInAsync("ann-allow@company.com", "approver");
        (await root.CallAsync(HttpMethod.Put, "/api/policies/allow-pages", new
        {
            requesters = new[] { "user:agent-allow@company.com" },
            approvers = new[] { "user:ann-allow@company.com" },
            allowance = new { sameAs = new[] { "/tool", "/path" }, uses = 10, forMs = 7_200_000 },
        })).Status.ShouldBe(201);
        (await TextAsync(root, "/policies/allow-pages")).ShouldContain(
            "Approvers can allow up to 10 more requests within 2 h, "
            + "if they have the same requester, workflow, server, sandbox setting and");
        var first = await AskAsync(agent, "one");

        (await TextAsync(ann, $"/approvals/{first}")).ShouldContain("Approve and allow 10 more like this for 2 h");
        var question = await TextAsync(ann, $"/approvals/{first}/allow");
        question.ShouldMatch("Must match: requester .*agent-allow.*, tool write_file, path /srv/a, server staging. Can differ: text, and any field that this request doesn't include.");
        question.ShouldContain("Requests with a different server or sandbox setting are never covered.");
        (await SendAsync(ann, first, "allow", ("uses", "11"))).Status.ShouldBe(400);
        (await SendAsync(ann, first, "allow", ("uses", "3"))).Status.ShouldBe(303);

        var second = await AskAsync(agent, "two");
        (await TextAsync(ann, $"/approvals/{second}")).ShouldContain("under an allowance granted by");
        var page = await ann.GetAsync($"/approvals/{first}");
        page.Text.ShouldContain($"/approvals/{second}");
        (await TextAsync(ann, $"/approvals/{first}")).ShouldContain("1 of 3 requests approved automatically. 2 remaining until");
        (await TextAsync(ann, "/allowances")).ShouldMatch("Used Expires .*Write.*1 of 3 requests .* UTC .*Must match: ");
        (await TextAsync(agent, "/allowances")).ShouldMatch("Used .*1 of 3 requests");
        (await TextAsync(root, "/allowances")).ShouldMatch("Used .*1 of 3 requests");

        (await SendAsync(ann, first, "end-allowance")).Status.ShouldBe(303);
        (await TextAsync(ann, "/allowances")).ShouldContain("No active allowances");
        (await TextAsync(ann, $"/approvals/{first}")).ShouldContain("The allowance ended");
        (await TextAsync(ann, $"/approvals/{await AskAsync(agent, "three")}")).ShouldContain("Approve and allow 10 more like this for 2 h");
    }

    [Fact]
    public async Task Approver_shortens_the_duration_and_cannot_extend_it()
    {
        using var root = await site.SignedInAsync("root-short@company.com", "operator");
        using var agent = await site.SignedInAsync("agent-short@company.com", "requester");
        using var ann = await site.SignedInAsync("ann-short@company.com", "approver");
        (await root.CallAsync(HttpMethod.Put, "/api/policies/allow-short", new
        {
            requesters = new[] { "user:agent-short@company.com" },
            approvers = new[] { "user:ann-short@company.com" },
            allowance = new { sameAs = new[] { "/tool" }, uses = 10, forMs = 28_800_000 },
        })).Status.ShouldBe(201);
        var id = await AskAsync(agent, "one");
        var path = $"/approvals/{id}/allow";
        var question = await ann.GetAsync(path);
        question.VisibleText().ShouldMatch(@"1 h ?2 h ?4 h ?8 h ?\?");
        question.Text.ShouldContain("selected>8 h<");

        var tooLong = await ann.SubmitAsync(question, path, ("forMs", "43200000"));
        tooLong.Status.ShouldBe(400);
        tooLong.VisibleText().ShouldContain("The policy allows up to 10 more like this for 8 h.");
        tooLong.VisibleText().ShouldNotContain("See errors");

        (await ann.SubmitAsync(question, path, ("forMs", "3600000"))).Status.ShouldBe(303);
        var granted = (await agent.GetAsync($"/api/approvals/{id}")).Json.GetProperty("allowance");
        granted.GetProperty("forMs").GetInt64().ShouldBe(3_600_000);
    }

    [Fact]
    public async Task Grant_on_the_page_approves_a_waiting_request()
    {
        using var root = await site.SignedInAsync("root-waiting@company.com", "operator");
        using var agent = await site.SignedInAsync("agent-waiting@company.com", "requester");
        using var ann = await site.SignedInAsync("ann-waiting@company.com", "approver");
        (await root.CallAsync(HttpMethod.Put, "/api/policies/waiting-pages", new
        {
            requesters = new[] { "user:agent-waiting@company.com" },
            approvers = new[] { "user:ann-waiting@company.com" },
            allowance = new { sameAs = new[] { "/tool", "/path" }, uses = 10, forMs = 7_200_000 },
        })).Status.ShouldBe(201);
        var (first, waiting) = (await AskAsync(agent, "one"), await AskAsync(agent, "two"));

        (await TextAsync(ann, $"/approvals/{first}/allow")).ShouldContain("already waiting");
        (await SendAsync(ann, first, "allow", ("uses", "3"))).Status.ShouldBe(303);
        JsonElement.Parse((await agent.GetAsync($"/api/approvals/{waiting}")).Text).GetProperty("decision").GetProperty("allowance").GetString().ShouldBe(first);
        (await ann.GetAsync($"/approvals/{waiting}")).Text.ShouldContain($"/approvals/{first}");
        (await ann.GetAsync($"/approvals/{first}")).Text.ShouldContain($"/approvals/{waiting}");
    }

    private static async Task<string> AskAsync(BrowserClient agent, string text)
    {
        var asked = await agent.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Write a file", context = new { tool = "write_file", path = "/srv/a", server = "staging", text } });
        asked.Status.ShouldBe(201, asked.Text);
        return JsonElement.Parse(asked.Text).GetProperty("id").GetString()!;
    }

    private static async Task<BrowserResponse> SendAsync(BrowserClient person, string id, string action, params (string Name, string Value)[] fields) => await person.PostFormAsync(
        $"/approvals/{id}/{action}", [await person.FormTokenAsync($"/approvals/{id}"), ("confirmed", "yes"), .. fields], ("Sec-Fetch-Site", "same-origin"));

    /// <summary>The text of a page as a reader sees it, in one line.</summary>
    private static async Task<string> TextAsync(BrowserClient person, string path)
    {
        var answer = await person.GetAsync(path);
        answer.Status.ShouldBe(200, answer.Text);
        var text = Regex.Replace(answer.Text, "<[^>]*>", " ", RegexOptions.None, Timeout);
        text = Regex.Replace(WebUtility.HtmlDecode(text), @"\s+", " ", RegexOptions.None, Timeout);
        return text.Replace(" ,", ",", StringComparison.Ordinal).Replace(" .", ".", StringComparison.Ordinal);
    }
}
