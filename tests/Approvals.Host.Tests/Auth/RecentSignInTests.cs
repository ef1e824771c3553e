using System.Text.RegularExpressions;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Host.Tests.TwoPerson;
using Approvals.Testing;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Auth;

public sealed partial class RecentSignInTests
{
    private const string Ann = "ann@example.com";

    private static readonly object Key = new { name = "ci", roles = new[] { "operator" } };
    private static readonly object Override = new { outcome = "approved", reason = "Outage" };
    private static readonly TimeSpan MostOfTheDay = TimeSpan.FromHours(7.5);

    [Fact]
    public async Task Old_session_signs_in_again_before_it_confirms_a_CLI_sign_in_and_only_that_browser_benefits()
    {
        await using var site = await StartAsync("sqlite");
        using var ann = await site.JoinAsync(Ann, ["operator"]);
        using var otherSession = site.Host.Visitor();
        await SignInAsync(otherSession, Ann, Password);
        using var copy = site.Host.Visitor();
        CopyCookie(ann, copy, "approvals");
        var token = await DeviceClient.SignInAsync(site.Host, ann, "admin");
        site.Host.AdvanceClock(MostOfTheDay);
        var device = await DeviceClient.StartAsync(site.Host, "vote");

        var prompt = await device.AnswerAsync(ann, "confirm");
        (await device.ErrorAsync()).ShouldBe("authorization_pending");
        await ann.SignInAgainAsync(prompt, Password);

        (await device.PollAsync()).Status.ShouldBe(200);
        (await ann.CallAsync(HttpMethod.Post, "/api/keys", Key)).Status.ShouldBe(201);
        ShouldAskForSignIn(await site.CallAsync(token, HttpMethod.Post, "/api/keys", Key));
        ShouldAskForSignIn(await copy.CallAsync(HttpMethod.Post, "/api/keys", Key));
        CopyCookie(ann, otherSession, "approvals-confirmed");
        ShouldAskForSignIn(await otherSession.CallAsync(HttpMethod.Post, "/api/keys", Key));

        void CopyCookie(BrowserClient from, BrowserClient to, string name) =>
            to.Cookies.SetCookies(site.Host.Url, $"{name}={from.Cookies.GetAllCookies()[name]!.Value}");
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Personal_token_is_as_old_as_its_sign_in_but_still_overrides_and_deactivates()
    {
        await using var site = await StartAsync("sqlite");
        using var ann = await site.JoinAsync(Ann, ["operator"]);
        (await site.JoinAsync("bob@example.com")).Dispose();
        site.Host.AdvanceClock(TimeSpan.FromMinutes(5));
        var token = await DeviceClient.SignInAsync(site.Host, ann, "admin");
        site.Host.AdvanceClock(TimeSpan.FromMinutes(11));
        var request = await site.AskAsync("user:bob@example.com");

        ShouldAskForSignIn(await site.CallAsync(token, HttpMethod.Post, "/api/keys", Key));
        ShouldAskForSignIn(await ann.CallAsync(HttpMethod.Post, request + "/override", Override));
        (await site.CallAsync(token, HttpMethod.Post, request + "/override", Override)).Status.ShouldBe(200);
        (await site.CallAsync(token, HttpMethod.Patch, "/api/people/bob@example.com", new { active = false })).Status.ShouldBe(200);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Old_session_can_keep_or_remove_its_delegate_but_cannot_name_one()
    {
        await using var site = await StartAsync("sqlite");
        using var ann = await site.JoinAsync(Ann);
        var token = await DeviceClient.SignInAsync(site.Host, ann, "vote");
        site.Host.AdvanceClock(MostOfTheDay);
        var away = new { outOfOffice = new { from = "2090-01-01T00:00:00Z", to = "2090-01-08T00:00:00Z", @delegate = "user:bob" } };

        ShouldAskForSignIn(await ann.CallAsync(HttpMethod.Put, "/api/preferences", away));
        (await site.CallAsync(token, HttpMethod.Put, "/api/preferences", away)).Status.ShouldBe(200);
        (await ann.CallAsync(HttpMethod.Put, "/api/preferences", away)).Status.ShouldBe(200);
        (await ann.CallAsync(HttpMethod.Put, "/api/preferences", new { })).Status.ShouldBe(200);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task JWT_administers_whatever_its_auth_time_and_a_future_one_proves_nothing()
    {
        await using var site = await StartAsync("sqlite");
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds();
        string[] roles = ["operator", "approver"];

        foreach (var authTime in (long[])[now - 86_400, now + 86_400])
        {
            var token = Tokens.Of(new { sub = Ann, roles, auth_time = authTime, exp = now + 3600 });
            (await site.CallAsync(token, HttpMethod.Post, "/api/keys", Key)).Status.ShouldBe(201);
            var approved = await site.CallAsync(token, HttpMethod.Post, await site.AskAsync("user:" + Ann) + "/approve");
            var signIn = approved.Json.GetProperty("votes")[0].GetProperty("signIn").GetRawText();
            signIn.ShouldContain(authTime < now ? "sso" : "null");
        }
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Old_session_revokes_and_rejects_but_neither_proposes_nor_approves_a_change()
    {
        await using var team = await LocalTeam.StartAsync("sqlite", "user:sam@example.com");
        var olga = await team.JoinAsync("olga", Roles.Operator);
        var sam = await team.JoinAsync("sam", Roles.Approver);
        var approved = AdminSite.RequestOf(await olga.CallAsync(HttpMethod.Post, "/api/keys", Key));
        (await sam.CallAsync(HttpMethod.Post, approved + "/approve")).Status.ShouldBe(200);
        var pending = AdminSite.RequestOf(await olga.CallAsync(HttpMethod.Put, "/api/groups/dba"));
        team.Site.Host.AdvanceClock(MostOfTheDay);

        var key = await olga.CallAsync(HttpMethod.Post, "/api/keys", Key);
        key.Status.ShouldBe(201, "an approved change is not checked again");
        (await olga.CallAsync(HttpMethod.Delete, $"/api/keys/{key.Json.GetProperty("id")}")).Status.ShouldBe(204);
        ShouldAskForSignIn(await olga.CallAsync(HttpMethod.Post, await team.Site.AskAsync("user:bob") + "/override", Override));
        ShouldAskForSignIn(await sam.CallAsync(HttpMethod.Post, pending + "/approve"));
        (await sam.CallAsync(HttpMethod.Post, pending + "/reject", new { reason = "No" })).Status.ShouldBe(200);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Email_link_approves_an_administration_request_only_after_a_recent_sign_in()
    {
        var mailbox = new Mailbox();
        var site = await StartAsync(
            "sqlite", mailbox, ("Approvals:Admin:Approvers", "user:sam@example.com"), ("Channels:Email:ConfirmLinks", "true"),
            ("Channels:Email:ConfirmWithoutSignIn", "true"));
        await using var team = new LocalTeam(site, mailbox);
        var sam = await team.JoinAsync("sam", Roles.Approver);
        var request = AdminSite.RequestOf(await site.CallAsync(Operator, HttpMethod.Post, "/api/keys", Key));
        await Eventually.Async(() => FindLink().Length > 0);
        var link = FindLink();
        using var stranger = site.Host.Visitor();

        (await stranger.GetAsync(link)).Header("Location").ShouldStartWith("/sign-in");
        (await stranger.PostFormAsync(link, [("verdict", "approve")])).Status.ShouldBe(401);
        site.Host.AdvanceClock(TimeSpan.FromMinutes(11));
        var prompt = await sam.PostFormAsync(link, [("verdict", "approve")]);
        (await sam.GetAsync(request)).Json.GetProperty("status").GetString().ShouldBe("pending");

        await sam.SignInAgainAsync(prompt, Password);
        (await sam.GetAsync(request)).Json.GetProperty("status").GetString().ShouldBe("approved");

        string FindLink() => ConfirmLink().Match(string.Join('\n', mailbox.Notifications.Select(mail => mail.Text))).Value;
    }

    private static void ShouldAskForSignIn(BrowserResponse response)
    {
        response.Status.ShouldBe(403, response.Text);
        response.Json.GetProperty("code").GetString().ShouldBe("sign-in-required");
    }

    [GeneratedRegex(@"/r/[\w-]+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex ConfirmLink();
}
