using System.Net;
using System.Net.Http.Headers;
using System.Text.RegularExpressions;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Keys;

/// <summary>The page on which operators make and revoke API keys.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed partial class KeyPageTests(SharedBrowserTestHost shared)
{
    private const string Page = "/keys";
    private const string NewKey = "/keys/new";

    private readonly BrowserTestHost site = shared.Site;

    [Fact]
    public async Task Key_is_shown_once_and_works_until_it_is_revoked()
    {
        using var root = await site.SignedInAsync("root-keys@company.com", "operator");
        var form = FormFields.Of((await root.GetAsync(NewKey)).Text, Page).With(("name", "page-bot"), ("days", "30"));
        var made = await SendAsync(root, Page, form);
        made.Status.ShouldBe(200, made.Text);
        made.Header("Cache-Control").ShouldBe("no-store");
        var secret = Secret().Match(made.Text).Value;
        secret.ShouldNotBeEmpty(made.Text);
        (await CallAsync(secret)).ShouldBe(HttpStatusCode.OK);

        var again = await SendAsync(root, Page, form);
        again.Text.ShouldContain("This form was submitted twice, but only one key");
        Secret().IsMatch(again.Text).ShouldBeFalse();
        var list = (await root.GetAsync(Page)).Text;
        Secret().IsMatch(list).ShouldBeFalse();
        list.ShouldContain("Revoke this key for page-bot?");
        var revoke = Revoke().Match(list[list.IndexOf("page-bot", StringComparison.Ordinal)..]).Groups["path"].Value;
        (await SendAsync(root, revoke, [.. FormFields.Of(list, revoke)])).Status.ShouldBe(303);
        (await CallAsync(secret)).ShouldBe(HttpStatusCode.Unauthorized);
        (await root.GetAsync(Page)).Text.ShouldNotContain("page-bot");
    }

    [Fact]
    public async Task Replacement_starts_from_the_values_of_a_key_and_says_that_the_old_key_stays()
    {
        using var root = await site.SignedInAsync("root-keys@company.com", "operator");
        var agent = new { owner = "user:root-keys@company.com", callsPerHour = 7 };
        var body = new { name = "rotated-bot", roles = (string[])["requester", "auditor"], groups = (string[])["bots"], agent };
        var old = (await root.CallAsync(HttpMethod.Post, "/api/keys", body)).Json;

        var form = await root.GetAsync($"{NewKey}?replaces={old.GetProperty("id")}");
        var made = await root.SubmitAsync(form, Page);

        made.VisibleText().ShouldContain($"doesn't replace this service's other keys ({old.GetProperty("prefix")}…)");
        var keys = (await root.GetAsync("/api/keys")).Json.GetProperty("items").EnumerateArray()
            .Where(key => key.GetProperty("name").GetString() == "rotated-bot").ToList();
        keys.Count.ShouldBe(2);
        foreach (var field in (string[])["roles", "groups", "agent"])
            keys[1].GetProperty(field).GetRawText().ShouldBe(keys[0].GetProperty(field).GetRawText());
    }

    [Fact]
    public async Task Invalid_name_is_marked_and_what_was_typed_stays()
    {
        using var root = await site.SignedInAsync("root-keys@company.com", "operator");
        var form = FormFields.Of((await root.GetAsync(NewKey)).Text, Page).With(("name", "ann@company.com"));
        var refused = await SendAsync(root, Page, form);
        refused.Status.ShouldBe(422);
        refused.Text.ShouldContain("Must be a valid service name that does not contain @.");
        FormFields.Of(refused.Text, Page).ShouldContain(("name", "ann@company.com"));
    }

    [Fact]
    public async Task Auditors_only_read_the_keys_and_others_do_not_see_them()
    {
        using var amy = await site.SignedInAsync("amy-keys@company.com", "approver, auditor");
        using var abe = await site.SignedInAsync("abe-keys@company.com", "approver");
        (await abe.GetAsync(Page)).Status.ShouldBe(403);
        (await amy.GetAsync(Page)).Status.ShouldBe(200);
        (await amy.GetAsync(NewKey)).Status.ShouldBe(403);
        (await SendAsync(amy, Page, [await amy.FormTokenAsync(), ("name", "bot")])).Status.ShouldBe(403);
    }

    [Fact]
    public async Task Keys_are_paged_by_service_name()
    {
        await using var own = BrowserTestHost.Start();
        using var root = await own.SignedInAsync("root@company.com", "operator");
        string[] roles = ["requester"];
        foreach (var number in Enumerable.Range(100, 51).Reverse())
            (await root.CallAsync(HttpMethod.Post, "/api/keys", new { name = $"bot-{number}", roles })).Status.ShouldBe(201);

        var first = await root.GetAsync(Page);
        first.VisibleText().ShouldMatch("bot-100.*bot-149.*51 keys");
        first.Text.ShouldNotContain("bot-150");
        first.Text.ShouldContain("href=\"/keys?page=2\" rel=\"next\"");
        foreach (var last in (string[])["/keys?page=2", "/keys?page=9"])
        {
            var text = await root.TextAsync(last);
            text.ShouldMatch("bot-150.*First page");
            text.ShouldNotContain("bot-149");
            text.ShouldNotContain("Next page");
        }
    }

    /// <summary>With a host of its own, because the test changes its clock.</summary>
    [Fact]
    public async Task Browser_that_was_left_open_can_revoke_but_not_create_a_key_on_the_page()
    {
        await using var own = BrowserTestHost.Start();
        using var root = await own.SignedInAsync("root@company.com", "operator");
        var form = FormFields.Of((await root.GetAsync(NewKey)).Text, Page).With(("name", "late"));
        var id = (await root.CallAsync(HttpMethod.Post, "/api/keys", new { name = "early", roles = new[] { "requester" } })).Json.GetProperty("id").GetString();
        own.AdvanceClock(TimeSpan.FromMinutes(11));
        var refused = await SendAsync(root, Page, form);
        refused.Status.ShouldBe(403);
        refused.VisibleText().ShouldContain("Confirm that it's you");
        (await root.SubmitAsync(await root.GetAsync(Page), $"{Page}/{id}/revoke")).Status.ShouldBe(303);
        (await root.GetAsync("/api/keys")).Json.GetProperty("items").EnumerateArray().ShouldBeEmpty();
    }

    [Fact]
    public async Task Session_older_than_ten_minutes_can_revoke_but_not_create_keys_through_the_API()
    {
        await using var own = BrowserTestHost.Start();
        using var root = await own.SignedInAsync("root@company.com", "operator");
        var id = (await root.CallAsync(HttpMethod.Post, "/api/keys", new { name = "early", roles = new[] { "requester" } })).Json.GetProperty("id").GetString();
        own.AdvanceClock(TimeSpan.FromMinutes(11));

        (await root.CallAsync(HttpMethod.Post, "/api/keys", new { name = "late", roles = new[] { "operator" } })).Status.ShouldBe(403);
        (await root.CallAsync(HttpMethod.Delete, $"/api/keys/{id}")).Status.ShouldBe(204);
        (await root.GetAsync("/api/keys")).Json.GetProperty("items").EnumerateArray().ShouldBeEmpty();
    }

    private static Task<BrowserResponse> SendAsync(BrowserClient client, string path, (string Name, string Value)[] fields) =>
        client.PostFormAsync(path, fields, ("Sec-Fetch-Site", "same-origin"));

    private async Task<HttpStatusCode> CallAsync(string key)
    {
        using var client = new HttpClient { BaseAddress = site.Url, DefaultRequestHeaders = { Authorization = new AuthenticationHeaderValue("Bearer", key) } };
        return (await client.GetAsync(new Uri("/api/approvals/pending", UriKind.Relative))).StatusCode;
    }

    [GeneratedRegex("(?<=<code id=\"new-key\">)ak_[^<]+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Secret();

    [GeneratedRegex("action=\"(?<path>/keys/[^/]+/revoke)\"", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Revoke();
}
