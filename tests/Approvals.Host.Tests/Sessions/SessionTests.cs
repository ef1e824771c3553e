using System.Net;
using System.Text;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Sessions;

/// <summary>The session cookie: its attributes, its lifetime and the requests that may use it.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed class SessionTests(SharedBrowserTestHost shared)
{
    private readonly BrowserTestHost site = shared.Site;

    private static readonly object Question = new { title = "Deploy", approvers = new[] { "user:ann@company.com" } };

    [Fact]
    public async Task Session_cookie_is_HttpOnly_SameSite_and_encrypted()
    {
        using var client = site.Visitor();
        var cookie = (await client.SignInAsync("ann@company.com")).SetCookie("approvals").ShouldNotBeNull();
        cookie.ShouldContain("httponly", Case.Insensitive);
        cookie.ShouldContain("samesite=lax", Case.Insensitive);
        cookie.ShouldContain("path=/", Case.Insensitive);
        cookie.ShouldNotContain("secure", Case.Insensitive);
        var value = Convert.FromBase64String(Padded(cookie[(cookie.IndexOf('=', StringComparison.Ordinal) + 1)..cookie.IndexOf(';', StringComparison.Ordinal)]));
        Encoding.UTF8.GetString(value).ShouldNotContain("company.com", Case.Insensitive, "what it says is nobody else's business");
    }

    private static string Padded(string url) => url.Replace('-', '+').Replace('_', '/') + new string('=', (4 - url.Length % 4) % 4);

    [Fact]
    public async Task HTTPS_cookie_is_secure_and_bound_to_the_host()
    {
        await using var own = BrowserTestHost.Start(("PublicUrl", "https://approvals.example.com"));
        using var client = own.Visitor();
        var page = await client.GetAsync("/sign-in");
        page.SetCookie("__Host-approvals-form").ShouldNotBeNull().ShouldContain("secure", Case.Insensitive);
    }

    [Fact]
    public async Task Session_of_one_person_creates_an_approval_and_the_session_of_another_decides_it()
    {
        using var ci = await site.SignedInAsync("ci@company.com");
        using var ann = await site.SignedInAsync("Ann@company.com", "approver", "security");
        var asked = await ci.CallAsync(HttpMethod.Post, "/api/approvals", Question);
        asked.Status.ShouldBe(201, asked.Text);
        var decided = await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{asked.Json.GetProperty("id")}/approve");
        decided.Status.ShouldBe(200, decided.Text);
        var vote = decided.Json.GetProperty("votes")[0];
        vote.GetProperty("by").GetString().ShouldBe("user:ann@company.com");
        vote.GetProperty("channel").GetString().ShouldBe("web");
    }

    [Fact]
    public async Task Session_gives_no_token_for_an_approval()
    {
        using var ci = await site.SignedInAsync("ci@company.com");
        var asked = await ci.CallAsync(HttpMethod.Post, "/api/approvals", Question);
        var refused = await ci.CallAsync(HttpMethod.Post, $"/api/approvals/{asked.Json.GetProperty("id")}/redeem", new { audience = "vault" });
        refused.Status.ShouldBe(403, refused.Text);
        refused.Json.GetProperty("detail").GetString()!.ShouldStartWith("This endpoint does not accept cookies");
    }

    [MatrixTheory(2)]
    [InlineData("Sec-Fetch-Site", "cross-site", 403)]
    [InlineData("Sec-Fetch-Site", "same-site", 403)]
    [InlineData("Sec-Fetch-Site", "none", 403)]
    [InlineData("Origin", "https://evil.example", 403)]
    [InlineData("Origin", "null", 403)]
    [InlineData("X-Nothing", "at-all", 403)]
    [InlineData("Sec-Fetch-Site", "same-origin", 201)]
    public async Task Session_cookie_changes_data_only_with_same_origin_requests(string header, string value, int status)
    {
        using var ci = await site.SignedInAsync($"ci-{Guid.NewGuid():N}@company.com");
        var answer = await ci.SendAsync(HttpMethod.Post, "/api/approvals", JsonBody(Question), (header, value));
        answer.Status.ShouldBe(status, answer.Text);
        if (status == 403)
            answer.Json.GetProperty("code").GetString().ShouldBe("forbidden");
        (await ci.GetAsync("/api/approvals/pending", (header, value))).Json.GetProperty("items").GetArrayLength().ShouldBe(status == 201 ? 1 : 0);
    }

    [Fact]
    public async Task Request_with_only_a_same_origin_Origin_header_is_accepted()
    {
        using var ci = await site.SignedInAsync("ci@company.com");
        (await ci.SendAsync(HttpMethod.Post, "/api/approvals", JsonBody(Question), ("Origin", site.Url.GetLeftPart(UriPartial.Authority)))).Status.ShouldBe(201);
    }

    [Fact]
    public async Task Bearer_token_replaces_the_session_cookie_even_if_the_token_is_invalid()
    {
        using var ann = await site.SignedInAsync("ann@company.com");
        var bob = Testing.Tokens.Create("bob@company.com", ["requester"], []);
        var asked = await ann.SendAsync(HttpMethod.Post, "/api/approvals", JsonBody(Question), ("Authorization", "Bearer " + bob), ("Sec-Fetch-Site", "cross-site"));
        asked.Json.GetProperty("requester").GetString().ShouldBe("user:bob@company.com");
        (await ann.GetAsync("/api/approvals/pending", ("Authorization", "Bearer nonsense"))).Status.ShouldBe(401);
    }

    [Fact]
    public async Task A_session_ends_after_eight_hours()
    {
        await using var own = BrowserTestHost.Start();
        using var ann = await own.SignedInAsync("ann@company.com");
        own.AdvanceClock(TimeSpan.FromHours(7.9));
        (await ann.GetAsync("/api/approvals/pending")).Status.ShouldBe(200);
        own.AdvanceClock(TimeSpan.FromHours(8.1));
        (await ann.GetAsync("/api/approvals/pending")).Status.ShouldBe(401);
    }

    [Fact]
    public async Task Session_changes_policies_only_within_ten_minutes_of_the_sign_in()
    {
        await using var own = BrowserTestHost.Start();
        using var root = await own.SignedInAsync("root@company.com", "operator");
        (await root.CallAsync(HttpMethod.Put, "/api/policies/deploy", new { })).Status.ShouldBe(201);
        own.AdvanceClock(TimeSpan.FromMinutes(11));
        foreach (var method in new[] { HttpMethod.Put, HttpMethod.Delete })
        {
            var late = await root.CallAsync(method, "/api/policies/deploy", method == HttpMethod.Put ? new { } : null);
            late.Status.ShouldBe(403, late.Text);
            late.Text.ShouldContain("sign in again");
        }

        (await root.GetAsync("/api/policies/deploy")).Status.ShouldBe(200);
        using var again = await own.SignedInAsync("root@company.com", "operator");
        (await again.CallAsync(HttpMethod.Delete, "/api/policies/deploy")).Status.ShouldBe(204);
    }

    [Fact]
    public async Task Changed_session_cookie_is_invalid()
    {
        using var ann = await site.SignedInAsync("ann@company.com");
        var cookie = ann.Cookies.GetCookies(site.Url)["approvals"]!;
        var middle = cookie.Value.Length / 2;
        cookie.Value = cookie.Value[..middle] + (cookie.Value[middle] == 'A' ? 'B' : 'A') + cookie.Value[(middle + 1)..];
        (await ann.GetAsync("/api/approvals/pending")).Status.ShouldBe(401);
    }

    [Theory]
    [InlineData("/approvals/0199a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5b/decide")]
    [InlineData("/approvals/batch")]
    [InlineData("/views")]
    [InlineData("/views/remove")]
    [InlineData("/settings")]
    [InlineData("/notifications/read-all")]
    [InlineData("/cluster/drain")]
    public async Task Form_that_is_sent_after_the_session_has_ended_is_answered_with_how_to_send_it_again(string form)
    {
        using var client = site.Visitor();
        var answer = await client.PostFormAsync(form, []);
        answer.Status.ShouldBe(401);
        answer.Text.ShouldContain("Sign in again in another tab, then go back and resubmit the form");
    }

    [Fact]
    public async Task View_with_a_long_search_in_another_script_is_saved()
    {
        using var ann = await site.SignedInAsync("ann@company.com");
        var query = "?q=" + Uri.EscapeDataString(new string('ж', 190));
        var saved = await ann.PostFormAsync("/views", [await ann.FormTokenAsync("/"), ("name", "Long"), ("query", query)], ("Sec-Fetch-Site", "same-origin"));
        saved.Status.ShouldBe(303, saved.Text);
        saved.Header("Location").ShouldBe("/" + query);
        saved.SetCookie("approvals-views").ShouldNotBeNull();
    }

    [Fact]
    public async Task View_without_a_visible_name_is_refused()
    {
        using var ann = await site.SignedInAsync("ann@company.com");
        var refused = await ann.PostFormAsync("/views", [await ann.FormTokenAsync("/"), ("name", "  "), ("query", "?q=a")], ("Sec-Fetch-Site", "same-origin"));
        refused.Status.ShouldBe(422);
        refused.Text.ShouldContain("View name required");
    }

    [Theory]
    [InlineData(0, 1, 8)]
    [InlineData(38, 190, 2)]
    public async Task View_for_which_the_cookie_has_no_room_is_refused_and_the_others_stay(int letters, int signs, int room)
    {
        using var ann = await site.SignedInAsync("ann@company.com");
        var cookie = "";
        for (var view = 1; view <= room; view++)
        {
            var saved = await SaveAsync(view);
            saved.Status.ShouldBe(303, saved.Text);
            cookie = saved.SetCookie("approvals-views").ShouldNotBeNull();
        }

        cookie.Length.ShouldBeLessThan(4096);
        var refused = await SaveAsync(room + 1);
        refused.Status.ShouldBe(422);
        refused.Text.ShouldContain("Saved view limit reached");
        refused.SetCookie("approvals-views").ShouldBeNull();
        (await SaveAsync(1)).Status.ShouldBe(303, "it replaces the view of this name");

        async Task<BrowserResponse> SaveAsync(int view) =>
            await ann.PostFormAsync("/views", [await ann.FormTokenAsync("/"), ("name", $"{view}{new string('ё', letters)}"), ("query", "?q=" + new string('&', signs))], ("Sec-Fetch-Site", "same-origin"));
    }

    [Fact]
    public async Task Session_is_valid_on_every_node_and_its_copied_cookie_on_none_after_signing_out()
    {
        var database = await PreparedDatabase.OnPostgresAsync();
        await using var first = BrowserTestHost.StartOn(database);
        await using var second = BrowserTestHost.StartOn(database);
        using var ann = await first.SignedInAsync("ann@company.com");
        using var phone = await first.SignedInAsync("ann@company.com");
        using var elsewhere = CopyOf(ann, first, second);
        using var stolen = CopyOf(ann, first, second);
        (await elsewhere.GetAsync("/api/approvals/pending")).Status.ShouldBe(200);
        (await elsewhere.PostFormAsync("/sign-out", [await ann.FormTokenAsync()], ("Sec-Fetch-Site", "same-origin"))).Status.ShouldBe(303);

        (await stolen.GetAsync("/api/approvals/pending")).Status.ShouldBe(401);
        await Eventually.Async(async () => (await ann.GetAsync("/api/approvals/pending")).Status == 401);
        using var other = CopyOf(phone, first, second);
        (await phone.GetAsync("/api/approvals/pending")).Status.ShouldBe(200);
        (await other.GetAsync("/api/approvals/pending")).Status.ShouldBe(200);
    }

    [Fact]
    public async Task Sign_in_ends_the_earlier_session_of_the_browser()
    {
        using var ann = await site.SignedInAsync("ann@company.com");
        using var copy = CopyOf(ann, site, site);
        (await copy.GetAsync("/api/approvals/pending")).Status.ShouldBe(200);
        (await ann.SignInAsync("ann@company.com")).Status.ShouldBe(303);
        (await ann.GetAsync("/api/approvals/pending")).Status.ShouldBe(200);
        (await copy.GetAsync("/api/approvals/pending")).Status.ShouldBe(401);
    }

    [Fact]
    public async Task Embed_token_that_was_requested_with_the_session_cookie_ends_with_the_session()
    {
        using var ann = await site.SignedInAsync("ann@company.com");
        var made = await ann.CallAsync(HttpMethod.Post, "/api/embed-tokens", new { });
        made.Status.ShouldBe(201, made.Text);
        var authorization = ("Authorization", "Bearer " + made.Json.GetProperty("token").GetString());
        using var holder = site.Visitor();
        (await holder.GetAsync("/api/approvals/pending", authorization)).Status.ShouldBe(200);
        (await ann.PostFormAsync("/sign-out", [await ann.FormTokenAsync()], ("Sec-Fetch-Site", "same-origin"))).Status.ShouldBe(303);
        (await holder.GetAsync("/api/approvals/pending", authorization)).Status.ShouldBe(401);
    }

    [Fact]
    public async Task Operator_ends_all_sessions_of_a_person_who_can_sign_in_again()
    {
        using var laptop = await site.SignedInAsync("lea@company.com");
        using var phone = await site.SignedInAsync("lea@company.com");
        using var root = await site.SignedInAsync("root@company.com", "operator");
        (await SignOutAsync("a\tb")).Status.ShouldBe(422);
        var answer = await SignOutAsync("lea@company.com");
        answer.Status.ShouldBe(200, answer.Text);
        answer.Text.ShouldContain("has been signed out");
        (await laptop.GetAsync("/api/approvals/pending")).Status.ShouldBe(401);
        (await phone.GetAsync("/")).Header("Location").ShouldBe("/sign-in?returnUrl=%2F");
        (await root.GetAsync("/api/approvals/pending")).Status.ShouldBe(200);
        (await phone.SignInAsync("lea@company.com")).Status.ShouldBe(303);
        (await phone.GetAsync("/api/approvals/pending")).Status.ShouldBe(200);
        (await laptop.GetAsync("/api/approvals/pending")).Status.ShouldBe(401);

        async Task<BrowserResponse> SignOutAsync(string name) =>
            await root.PostFormAsync("/people/sign-out", [await root.FormTokenAsync("/people/data"), ("name", name)], ("Sec-Fetch-Site", "same-origin"));
    }

    /// <summary>Another browser with the same cookies.</summary>
    private static BrowserClient CopyOf(BrowserClient browser, BrowserTestHost from, BrowserTestHost to)
    {
        var copy = new BrowserClient(to.Url);
        copy.Cookies.Add(to.Url, new CookieCollection { browser.Cookies.GetCookies(from.Url) });
        return copy;
    }

    private static System.Net.Http.Json.JsonContent JsonBody(object body) => System.Net.Http.Json.JsonContent.Create(body);
}
