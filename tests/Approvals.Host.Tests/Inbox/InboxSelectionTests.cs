using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Review;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Inbox;

[Collection(WithRequestPages.Name)]
public sealed class InboxSelectionTests(SharedLocalSite shared)
{
    private const string Batch = "/approvals/batch";

    private readonly string annName = Unique.Email("ann");

    private string[] Approvers => ["user:" + annName];

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Select_all_leaves_out_the_three_of_50_requests_that_drop_tables()
    {
        var site = await shared.OnAsync("sqlite");
        using var ann = await site.JoinAsync(annName);
        var all = new List<(string, string)>();
        for (var number = 1; number <= 50; number++)
        {
            var sql = number % 15 == 0 ? $"DROP TABLE t{number};" : $"SELECT {number};";
            all.Add(("ids", await AskAsync(site, new { title = $"Step {number}", approvers = Approvers, context = new { sql } }) + ":1"));
        }

        var question = await LocalSite.SubmitAsync(ann, Batch, [("verdict", "approve"), .. all]);
        var form = question.Text[question.Text.IndexOf("<form class=\"confirm\"", StringComparison.Ordinal)..];
        var liveUpdate = await ann.PostFormAsync(
            Batch, FormFields.Of(form, Batch).With(("confirmed", "")), ("Sec-Fetch-Site", "same-origin"));
        foreach (var page in new[] { question, liveUpdate })
            page.VisibleText().ShouldMatch("Approve 47 requests.*3 requests are left out Step 15.*Step 30.*Step 45.*DROP.*47 requests to");

        var result = await LocalSite.SubmitAsync(ann, Batch, [("verdict", "approve"), ("confirmed", "yes"), .. all]);
        result.VisibleText().ShouldContain("47 requests decided. No vote was recorded for 3 requests.");
        (await ann.GetAsync("/waiting")).Text.ShouldBe("3");

        await LocalSite.SubmitAsync(ann, Batch, [("verdict", "reject"), ("reason", "No"), ("confirmed", "yes"), .. all]);
        (await ann.GetAsync("/waiting")).Text.ShouldBe("0");
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Approver_filters_pending_and_decided_requests_by_policy()
    {
        var site = await shared.OnAsync("sqlite");
        using var ann = await site.JoinAsync(annName, ["approver"]);
        foreach (var policy in (string[])["inbox-deploy", "inbox-expenses", "inbox-unrelated"])
            await site.CallAsync(LocalSite.Operator, HttpMethod.Put, "/api/policies/" + policy, new { approvers = Approvers });
        var release = await AskAsync(site, new { title = "Release", policy = "inbox-deploy" });
        var lunch = await AskAsync(site, new { title = "Lunch", policy = "inbox-expenses" });

        (await ann.TextAsync("/")).ShouldContain("Policy Any inbox-deploy inbox-expenses Priority");
        var pending = (await ann.GetAsync("/?policy=inbox-deploy")).Text;
        pending.ShouldContain($"/approvals/{release}?policy=inbox-deploy");
        pending.ShouldNotContain(lunch);

        foreach (var id in new[] { release, lunch })
            await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve");
        var decided = (await ann.GetAsync("/?status=approved&policy=inbox-expenses")).Text;
        decided.ShouldContain(lunch);
        decided.ShouldNotContain(release);
    }

    private static async Task<string> AskAsync(LocalSite site, object body) =>
        (await site.CallAsync(LocalSite.Operator, HttpMethod.Post, "/api/approvals", body)).Json.GetProperty("id").GetString()!;
}
