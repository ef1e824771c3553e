using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using static Approvals.Host.Tests.TwoPerson.AdminSite;

namespace Approvals.Host.Tests.TwoPerson;

/// <summary>Changes that are proposed with a token of <c>approvals login</c>. Each test has its own server and clock.</summary>
[Trait("Tier", "CI")]
public sealed class PersonalSignInTests : IAsyncLifetime
{
    private const string Ida = "ida@example.com";
    private const string Policy = "/api/policies/deploy";
    private const string OldSignIn = "approvals login --allow admin";

    private static readonly object Rules = new { approvers = new[] { "group:dba" } };
    private static readonly object Key = new { name = "ci", roles = new[] { "requester" } };

    private readonly AdminSite admin = new();
    private BrowserClient browser = null!;
    private string token = "";

    public async Task InitializeAsync()
    {
        await admin.InitializeAsync();
        browser = await admin.JoinAsync(Ida);
        token = await DeviceClient.SignInAsync(admin.Site.Host, browser, "admin");
    }

    public async Task DisposeAsync()
    {
        browser.Dispose();
        await admin.DisposeAsync();
    }

    [Fact]
    public async Task Changes_that_are_approved_an_hour_later_apply_themselves_and_can_be_repeated()
    {
        await ApplyAsync(RequestOf(await CallAsync(HttpMethod.Put, "/api/groups/dba")));
        (HttpMethod Method, string Path, object? Body)[] calls =
        [
            (HttpMethod.Put, Policy, Rules),
            (HttpMethod.Put, "/api/groups/ops", null),
            (HttpMethod.Put, "/api/groups/dba/members/" + Ida, null),
            (HttpMethod.Patch, "/api/people/" + Ida, new { displayName = "Ida" }),
            (HttpMethod.Post, "/api/invitations", new { name = "new@example.com", groups = new[] { "sales" } }),
        ];
        var requests = new List<string>();
        foreach (var (method, path, body) in calls)
        {
            var refusal = await CallAsync(method, path, body);
            requests.Add(RequestOf(refusal));
            refusal.Json.GetProperty("appliesItself").GetBoolean().ShouldBeTrue();
        }

        WaitAnHour();
        foreach (var request in requests)
            await ApplyAsync(request);

        (await admin.Mailbox.NextWithoutAnnouncementsAsync()).To.ShouldBe("new@example.com");
        (await admin.Site.CallAsync(Omar, HttpMethod.Get, Policy)).Status.ShouldBe(200);
        var written = await WrittenAsync();
        foreach (var ((method, path, body), request) in calls.Zip(requests))
        {
            var repeated = await CallAsync(method, path, body);
            repeated.Status.ShouldBeInRange(200, 201, repeated.Text);
            (await CallAsync(HttpMethod.Post, request + "/apply")).Status.ShouldBe(200);
        }

        (await WrittenAsync()).ShouldBe(written);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task New_key_waits_for_its_proposer_whose_sign_in_is_not_checked_again(bool isOnPage)
    {
        var refusal = await CallAsync(HttpMethod.Post, "/api/keys", Key);
        refusal.Json.TryGetProperty("appliesItself", out _).ShouldBeFalse();
        WaitAnHour();
        var request = await admin.ApproveAsync(RequestOf(refusal));

        var created = isOnPage
            ? await LocalSite.SubmitAsync(browser, request["/api".Length..] + "/apply")
            : await CallAsync(HttpMethod.Post, "/api/keys", Key);

        created.Text.ShouldMatch(@"ak_\w{20}");
        (await CallAsync(HttpMethod.Post, request + "/apply")).Json.GetProperty("code").GetString().ShouldBe("already-redeemed");
        (await CallAsync(HttpMethod.Post, "/api/keys", Key)).Text.ShouldContain(OldSignIn);
    }

    [Fact]
    public async Task Old_sign_in_cannot_propose()
    {
        WaitAnHour();
        var requests = await admin.Site.SqlAsync("SELECT count(*) FROM approval_requests");

        (await CallAsync(HttpMethod.Put, Policy, Rules)).Text.ShouldContain(OldSignIn);
        (await CallAsync(HttpMethod.Put, "/api/groups/dba")).Text.ShouldContain(OldSignIn);
        (await CallAsync(HttpMethod.Post, "/api/invitations", new { name = "new@example.com" })).Text.ShouldContain(OldSignIn);
        (await CallAsync(HttpMethod.Patch, "/api/people/" + Ida, new { displayName = "Ida" })).Text.ShouldContain(OldSignIn);

        (await admin.Site.SqlAsync("SELECT count(*) FROM approval_requests")).ShouldBe(requests);
    }

    [Fact]
    public async Task Change_of_a_proposer_who_has_lost_the_role_is_not_applied()
    {
        var request = RequestOf(await CallAsync(HttpMethod.Put, Policy, Rules));
        var demotion = new { roles = new[] { "requester" } };
        await admin.ApproveAndApplyAsync(await admin.Site.CallAsync(Olga, HttpMethod.Patch, "/api/people/" + Ida, demotion));

        await admin.ApproveAsync(request);

        await ShowsAsync(browser, request["/api".Length..], "could not confirm that the proposer still has the operator role");
        (await CallAsync(HttpMethod.Post, request + "/apply")).Status.ShouldBe(403);
        (await admin.Site.CallAsync(Omar, HttpMethod.Get, Policy)).Status.ShouldBe(404);
    }

    [Fact]
    public async Task Invitation_whose_link_was_used_needs_a_new_approval()
    {
        var invitation = new { name = "new@example.com" };
        var first = RequestOf(await CallAsync(HttpMethod.Post, "/api/invitations", invitation));
        await ApplyAsync(first);
        using var invited = admin.Site.Host.Visitor();
        (await LocalSite.SubmitAsync(invited, await admin.Mailbox.NextLinkAsync(), ("password", LocalSite.Password))).Status.ShouldBe(303);

        RequestOf(await CallAsync(HttpMethod.Post, "/api/invitations", invitation)).ShouldNotBe(first);
    }

    private Task<BrowserResponse> CallAsync(HttpMethod method, string path, object? body = null) =>
        admin.Site.CallAsync(token, method, path, body);

    private Task<object?> WrittenAsync() =>
        admin.Site.SqlAsync("SELECT (SELECT count(*) FROM admin_log) || ' ' || (SELECT count(*) FROM approval_requests)");

    private async Task ApplyAsync(string request) =>
        await ShowsAsync(browser, (await admin.ApproveAsync(request))["/api".Length..], "This change was applied");

    private void WaitAnHour() => admin.Site.Host.AdvanceClock(TimeSpan.FromMinutes(60));
}
