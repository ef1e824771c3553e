using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

/// <summary>Where pages offer, explain and require passkeys.</summary>
[Trait("Tier", "CI")]
[Collection(WithPasskeySite.Name)]
public sealed class PasskeyPageTests(SharedPasskeySite shared)
{
    private const string Origin = SharedPasskeySite.Origin;
    private const string Page = "/settings/passkeys";
    private const string Challenge = "/passkeys/challenge";

    private string Ann { get; } = Unique.Email("ann");

    [Fact]
    public async Task Required_passkey_blocks_pages_the_API_and_earlier_tokens_until_it_is_added()
    {
        await using var before = await StartAsync("postgres", ("PublicUrl", Origin));
        using var earlier = await before.JoinAsync(Ann);
        var personal = await DeviceClient.SignInAsync(before.Host, earlier, "vote");
        var embed = (await earlier.CallAsync(HttpMethod.Post, "/api/embed-tokens", new { })).Json.GetProperty("token").GetString()!;
        await using var site = await StartAsync(
            "sqlite", ("Database:Provider", "postgres"), ("Database:ConnectionString", before.Database.ConnectionString),
            ("PublicUrl", Origin), ("Auth:Local:RequirePasskey", "true"));
        var approve = await site.AskAsync("user:" + Ann) + "/approve";
        using var ann = site.Host.Visitor();
        (await SignInAsync(ann, Ann, Password)).Status.ShouldBe(303);

        foreach (var path in new[] { "/", "/settings", "/settings/password", "/device", "/embed/inbox" })
            (await ann.GetAsync(path)).Header("Location").ShouldBe(Page, path);
        (await PostAsync(ann, approve["/api".Length..])).Header("Location").ShouldBe(Page);
        BrowserResponse[] calls =
        [
            await ann.CallAsync(HttpMethod.Post, approve),
            await site.CallAsync(personal, HttpMethod.Post, approve),
            await site.CallAsync(embed, HttpMethod.Post, approve),
        ];
        calls.ShouldAllBe(call => call.Status == 403 && call.Text.Contains("requires a passkey", StringComparison.Ordinal));
        (await ann.GetAsync(Page)).Text.ShouldContain("This server requires a passkey");

        (await FollowAsync(ann, await AddAsync(ann))).Text.ShouldContain(">Continue</a>");
        (await ann.CallAsync(HttpMethod.Post, approve)).Status.ShouldBe(200);
    }

    [Fact]
    public async Task Pages_explain_how_to_add_a_phone_after_the_first_passkey()
    {
        var site = await shared.OnAsync("sqlite");
        using var laptop = await site.JoinAsync(Ann);
        using var phone = site.Host.Visitor();

        var added = await FollowAsync(laptop, await AddAsync(laptop));

        added.VisibleText().ShouldContain("scan the QR code with the phone");
        (await laptop.GetAsync("/settings")).Text.ShouldContain($"href=\"{Page}#phone\"");
        (await phone.TextAsync("/sign-in")).ShouldContain("Open Settings on the device that has your passkey");
    }

    [Fact]
    public async Task Reset_of_a_lost_passkey_is_not_called_a_password_reset()
    {
        var site = await shared.OnAsync("sqlite");
        using var olga = await site.JoinAsync(Unique.Email("olga"), ["operator"]);
        using var ann = await site.JoinAsync(Ann);
        await AddAsync(ann);

        foreach (var path in new[] { "/people/account?name=" + Ann, "/people/reset?name=" + Ann, await site.InviteAsync(Ann) })
        {
            var page = await olga.TextAsync(path);
            page.ShouldContain("Reset sign-in");
            page.ShouldNotMatch("Reset (the |your )?password");
        }
    }

    [Fact]
    public async Task Invitation_offers_a_passkey_and_the_first_one_invites_a_second()
    {
        var site = await shared.OnAsync("sqlite");
        using var ann = site.Host.Visitor();
        var link = await site.InviteAsync(Ann);
        (await ann.GetAsync(link)).Text.ShouldContain("Add a passkey next");

        var joined = await SubmitAsync(ann, link, ("password", Password), ("addPasskey", "true"));
        (await FollowAsync(ann, joined)).Text.ShouldContain("Not now");
        (await FollowAsync(ann, await AddAsync(ann))).Text.ShouldContain("Add a second passkey");
        (await FollowAsync(ann, await AddAsync(ann))).Text.ShouldContain("Passkey 2");

        var settings = (await ann.GetAsync("/settings")).Text;
        settings.ShouldContain("Manage passkeys");
        settings.ShouldNotContain("Change password");
        settings.ShouldNotContain("/assets/passkey.");
        (await ann.GetAsync("/settings/password")).Status.ShouldBe(404);
        (await ann.GetAsync(await site.InviteAsync(Ann))).Text.ShouldContain("This removes all your passkeys.");
    }

    [Fact]
    public async Task Removing_one_of_several_passkeys_signs_out_other_browsers_and_terminals()
    {
        var site = await shared.OnAsync("sqlite");
        using var ann = await site.JoinAsync(Ann);
        using var lost = site.Host.Visitor();
        var passkey = new SoftwareAuthenticator(Origin);
        (await ann.AddPasskeyAsync(passkey)).Status.ShouldBe(303);
        (await ann.AddPasskeyAsync(new SoftwareAuthenticator(Origin))).Status.ShouldBe(303);
        (await lost.SignInWithPasskeyAsync(passkey)).Status.ShouldBe(303);
        var token = await DeviceClient.SignInAsync(site.Host, lost, "vote");
        var approve = await site.AskAsync("user:" + Ann) + "/approve";

        (await ann.PostWithTokenAsync(Page + "/remove", ("id", passkey.Id))).Status.ShouldBe(303);

        (await lost.GetAsync("/api/me")).Status.ShouldBe(401);
        (await site.CallAsync(token, HttpMethod.Post, approve)).Status.ShouldBe(401);
        (await ann.CallAsync(HttpMethod.Post, approve)).Status.ShouldBe(200);
    }

    [Fact]
    public async Task Old_sign_in_is_confirmed_before_the_device_creates_a_passkey()
    {
        await using var site = await StartAsync("sqlite", ("PublicUrl", Origin));
        using var ann = await site.JoinAsync(Ann);
        site.Host.AdvanceClock(TimeSpan.FromMinutes(11));
        await Testing.Eventually.Async(async () => (await PostAsync(ann, Page)).Status == 403);
        (await PostAsync(ann, Page + "/rename")).Status.ShouldBe(403);
        (await PostAsync(ann, Page + "/remove")).Status.ShouldBe(403);

        var refusal = await PostAsync(ann, Challenge, ("ceremony", "Add"), ("name", "Blue key"));
        var prompt = await ann.GetAsync(refusal.Json.GetProperty("confirmAt").GetString()!);

        var confirmed = await ann.AnswerPromptAsync(prompt, ("signInPassword", Password));
        (await FollowAsync(ann, confirmed)).Text.ShouldContain("value=\"Blue key\"");
        (await AddAsync(ann)).Status.ShouldBe(303);
    }

    [Theory]
    [InlineData("http://approvals.example.com", "PublicUrl uses plain HTTP")]
    [InlineData("http://127.0.0.1", "PublicUrl has an IP address")]
    public async Task Pages_say_why_browsers_refuse_passkeys(string publicUrl, string reason)
    {
        await using var site = await StartAsync("sqlite", ("PublicUrl", publicUrl));
        using var ann = await site.JoinAsync(Ann);

        (await ann.GetAsync(Page)).Text.ShouldContain(reason);
        (await PostAsync(ann, Challenge, ("ceremony", "SignIn"))).Text.ShouldContain(reason);
        (await ann.GetAsync(await site.InviteAsync("bob@example.com"))).Text.ShouldNotContain("Add a passkey next");
    }

    [Fact]
    public async Task Challenges_are_limited_and_only_for_pages_at_the_public_URL()
    {
        await using var site = await StartAsync("sqlite", ("PublicUrl", Origin), ("RateLimits:SignInsPerMinute", "2"));
        using var browser = site.Host.Visitor();
        (string, string)[] fields = [await browser.FormTokenAsync(), ("ceremony", "SignIn")];

        (await browser.PostFormAsync(Challenge, fields, ("Origin", "http://localhost:81"))).Text
            .ShouldContain("Passkeys work only at " + Origin);
        (await browser.PostFormAsync(Challenge, fields, ("Origin", Origin))).Status.ShouldBe(200);
        (await browser.PostFormAsync(Challenge, fields, ("Origin", Origin))).Status.ShouldBe(429);
    }

    private static async Task<BrowserResponse> PostAsync(BrowserClient browser, string path, params (string Name, string Value)[] fields) =>
        await browser.PostFormAsync(path, [await browser.FormTokenAsync(), .. fields]);

    private static async Task<BrowserResponse> AddAsync(BrowserClient browser)
    {
        var challenge = (await PostAsync(browser, Challenge, ("ceremony", "Add"))).Json;
        var answer = new SoftwareAuthenticator(Origin).Create(challenge.GetProperty("options"));
        return await PostAsync(browser, Page, ("passkeyChallenge", challenge.GetProperty("id").GetString()!), ("passkey", answer));
    }
}
