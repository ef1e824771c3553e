using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.NamedPolicies;

[Collection(WithBrowserTestHost.Name)]
public sealed class DeletePolicyTests(SharedBrowserTestHost shared)
{
    private static readonly string[] Requester = ["requester"];

    private readonly BrowserTestHost site = shared.Site;

    [Fact]
    public async Task Confirmation_says_what_happens_to_requests_and_keys_and_a_second_click_changes_nothing()
    {
        const string Delete = "/policies/doomed/delete";
        using var root = await SignInAsync();
        using var rita = await site.SignedInAsync("rita-doomed@company.com", "requester");
        await PutAsync(root, "doomed", "service:doomed-*", "user:rita-doomed@company.com");
        await PutAsync(root, "spared", "service:doomed-both");
        foreach (var name in (string[])["doomed-only", "doomed-both"])
            (await root.CallAsync(HttpMethod.Post, "/api/keys", new { name, roles = Requester })).Status.ShouldBe(201);
        var request = await rita.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Last one" });
        (await root.GetAsync("/policies/doomed")).Text.ShouldContain($"href=\"{Delete}\"");

        var page = await root.GetAsync(Delete);
        BrowserResponse[] clicks = [await root.SubmitAsync(page, Delete), await root.SubmitAsync(page, Delete)];

        page.VisibleText().ShouldContain("1 pending request can still be decided");
        page.VisibleText().ShouldContain("The keys of doomed-only can't create any request");
        page.VisibleText().ShouldContain("The keys of doomed-both can use only the other policies");
        clicks.Select(click => click.Header("Location")).ShouldAllBe(path => path == "/policies/doomed");
        (await root.GetAsync("/policies/doomed?done=saved")).Header("Location").ShouldBe("/policies/doomed");
        var deleted = await root.TextAsync("/policies/doomed");
        deleted.ShouldContain("This policy has been deleted");
        deleted.ShouldNotContain("Policy saved");
        (await root.GetAsync("/api/policies/doomed")).Status.ShouldBe(404);
        (await rita.GetAsync(request.Header("Location")!)).Json.GetProperty("status").GetString().ShouldBe("pending");
        (await root.GetAsync("/audit?subject=policy:doomed")).Text.ShouldContain("href=\"/policies/doomed\"");
    }

    [Theory]
    [InlineData("changed-since", false)]
    [InlineData("recreated-since", true)]
    public async Task Old_confirmation_does_not_delete_a_newer_version(string name, bool isRecreated)
    {
        var delete = $"/policies/{name}/delete";
        using var root = await SignInAsync();
        await PutAsync(root, name, "service:" + name);
        var page = await root.GetAsync(delete);
        if (isRecreated)
            (await root.SubmitAsync(page, delete)).Status.ShouldBe(303);
        await PutAsync(root, name, "service:" + name, "service:newly-listed");

        var refused = await root.SubmitAsync(page, delete);

        refused.Status.ShouldBe(409);
        refused.VisibleText().ShouldContain("Nothing was deleted, because someone saved this policy");
        (await root.GetAsync("/api/policies/" + name)).Status.ShouldBe(200);
    }

    [Fact]
    public async Task Freeze_that_names_the_policy_prevents_the_deletion_and_its_time_is_readable_in_the_log()
    {
        const string Delete = "/policies/iced/delete";
        using var root = await SignInAsync();
        await PutAsync(root, "iced", "service:iced");
        var page = await root.GetAsync(Delete);
        var body = new { reason = "Holiday", from = "2090-12-24T10:00:00Z", policies = (string[])["iced"] };
        var freeze = (await root.CallAsync(HttpMethod.Post, "/api/freezes", body)).Json.GetProperty("id").GetString();

        var refused = await root.SubmitAsync(page, Delete);

        (await root.CallAsync(HttpMethod.Delete, "/api/freezes/" + freeze)).Status.ShouldBeLessThan(300);
        refused.Status.ShouldBe(409);
        refused.VisibleText().ShouldContain("Lift the freeze first.");
        refused.VisibleText().ShouldNotContain("Delete policy");
        var log = await root.TextAsync("/audit?type=freeze");
        log.ShouldContain("24 Dec 2090");
        log.ShouldNotContain("2090-12-24T");
    }

    private static async Task PutAsync(BrowserClient root, string name, params string[] requesters)
    {
        var policy = new { requesters, approvers = (string[])["user:ann@company.com"] };
        var saved = await root.CallAsync(HttpMethod.Put, "/api/policies/" + name, policy);
        saved.Status.ShouldBeInRange(200, 201, saved.Text);
    }

    private Task<BrowserClient> SignInAsync() => site.SignedInAsync("root-delete@company.com", "operator");
}
