using Approvals.Application.Accounts;
using Approvals.Domain.Principals;
using Approvals.Testing;
using Microsoft.Extensions.Logging.Abstractions;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

[Trait("Tier", "CI")]
public sealed class ForgotPasswordTests
{
    private const string Ann = "ann@example.com";
    private const string Bob = "bob@example.com";

    private readonly Mailbox mailbox = new();

    public static TheoryData<string> Databases => Providers;

    [MatrixTheory]
    [MemberData(nameof(Databases))]
    public async Task Response_is_the_same_for_every_name_and_is_complete_before_any_account_is_read(string provider)
    {
        await using var site = await StartAsync(provider, mailbox);
        using var ann = await site.JoinAsync(Ann, ["operator"]);
        (await site.JoinAsync(Bob)).Dispose();
        (await site.JoinAsync("left@example.com")).Dispose();
        (await SubmitAsync(ann, "/people/deactivate", ("name", "left@example.com"))).Status.ShouldBe(303);
        await site.InviteAsync("invited@example.com");
        using var browser = site.Host.Visitor();
        var release = new TaskCompletionSource();
        mailbox.Reply = _ => release.Task;
        await ForgotAsync(browser, Ann);
        await mailbox.NextAsync();

        // The queue is now waiting for the mail server, and a request that read an account would fail.
        await site.SqlAsync("ALTER TABLE local_accounts RENAME TO hidden_accounts");
        foreach (var name in (string[])["nobody@example.com", "invited@example.com", "left@example.com", "op@example.com", "", Bob])
        {
            var response = await ForgotAsync(browser, name);
            (response.Status, response.Header("Location"), response.Header("Set-Cookie"), response.Text)
                .ShouldBe((303, "/forgot-password?sent=true", null, ""), name);
        }

        await site.SqlAsync("ALTER TABLE hidden_accounts RENAME TO local_accounts");
        release.SetResult();
        (await mailbox.NextAsync()).To.ShouldBe(Bob, "the queue keeps its order, so none of the earlier names got an email");
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Databases))]
    public async Task Link_ignores_the_Host_header_lasts_an_hour_and_changes_nothing_until_it_is_used(string provider)
    {
        await using var site = await StartAsync(provider, mailbox);
        using var laptop = await site.JoinAsync(Bob);
        var fromOperator = await site.InviteAsync(Bob);
        using var phone = site.Host.Visitor();
        var token = await phone.FormTokenAsync();
        var cookies = phone.Cookies.GetCookieHeader(site.Host.Url);
        (string, string)[] headers = [("Host", "other.example.com"), ("X-Forwarded-Host", "other.example.com"), ("Cookie", cookies)];
        (await phone.PostFormAsync("/forgot-password", [token, ("name", Bob)], headers)).Status.ShouldBe(303);
        var mail = await mailbox.NextAsync();
        Mailbox.LinkIn(mail).AbsoluteUri.ShouldStartWith(PublicUrl + "/invite/");
        (mail.Text + mail.Html + mail.MessageId).ShouldNotContain("other.example.com");
        var first = Mailbox.LinkIn(mail).AbsolutePath;
        ((string)(await site.SqlAsync("SELECT token_digest FROM recovery_links"))!).ShouldNotContain(first[^40..], Case.Insensitive);

        await site.AgeAsync("recovery_links", "expires_at", TimeSpan.FromMinutes(50));
        await ForgotAsync(phone, Bob);
        var second = await mailbox.NextLinkAsync();
        (await phone.GetAsync(first)).Status.ShouldBe(200);
        (await phone.GetAsync(fromOperator)).Status.ShouldBe(200);
        (await SignInAsync(site.Host.Visitor(), Bob, Password)).Status.ShouldBe(303);
        await site.AgeAsync("recovery_links", "expires_at", TimeSpan.FromMinutes(10));
        (await phone.GetAsync(first)).Status.ShouldBe(404);

        (await SubmitAsync(phone, second, ("password", OtherPassword))).Status.ShouldBe(303);
        (await phone.GetAsync("/api/me")).Status.ShouldBe(200);
        (await laptop.GetAsync("/api/me")).Status.ShouldBe(401);
        (await phone.GetAsync(second)).Status.ShouldBe(404);
        (await SignInAsync(laptop, Bob, Password)).Status.ShouldBe(401);
    }

    [Fact]
    public async Task Account_gets_at_most_three_links_and_a_client_is_limited()
    {
        await using var site = await StartAsync("sqlite", mailbox, ("RateLimits:SignInsPerMinute", "600"));
        using var ann = await site.JoinAsync(Ann, ["operator"]);
        (await site.JoinAsync(Bob)).Dispose();
        using var browser = site.Host.Visitor();
        foreach (var name in (string[])[Bob, Bob, Bob, Bob, Bob, Ann])
            (await ForgotAsync(browser, name)).Status.ShouldBe(303);
        var link = await mailbox.NextLinkAsync();
        foreach (var name in (string[])[Bob, Bob, Ann])
            (await mailbox.NextAsync()).To.ShouldBe(name);

        var responses = await Task.WhenAll(Enumerable.Range(0, 30).Select(_ => ForgotAsync(browser, "nobody@example.com")));
        responses.First(response => response.Status == 429).Header("RateLimit-Policy").ShouldBe("\"minute\";q=10;w=60");
        (await SignInAsync(browser, Bob, Password)).Status.ShouldBe(303, "sign-ins have their own limit");
        (await SubmitAsync(ann, "/people/deactivate", ("name", Bob))).Status.ShouldBe(303);
        (await browser.GetAsync(link)).Status.ShouldBe(404);
    }

    [Fact]
    public void Queue_is_bounded()
    {
        using var queue = new AccountMailQueue(null!, null!, NullLogger<AccountMailQueue>.Instance);
        Enumerable.Range(0, AccountMailQueue.Capacity + 5).Count(_ => queue.AddRecovery(Principal.User(Bob)))
            .ShouldBe(AccountMailQueue.Capacity);
    }

    [Theory]
    [InlineData("PublicUrl", PublicUrl)]
    [InlineData("Channels:Email:Host", "127.0.0.1")]
    public async Task Without_both_email_and_PublicUrl_no_link_is_emailed_and_the_page_says_whom_to_ask(string key, string value)
    {
        await using var site = await StartAsync("sqlite", (key, value));
        using var browser = site.Host.Visitor();
        var refusal = await browser.GetAsync("/forgot-password");
        refusal.Status.ShouldBe(404);
        refusal.Text.ShouldContain("href=\"/sign-in\">Back to sign-in</a>");
        (await ForgotAsync(browser, Bob)).Status.ShouldBe(404);
        var page = (await browser.GetAsync("/sign-in")).Text;
        page.ShouldContain("Ask an operator");
        page.ShouldNotContain("/forgot-password");
        var invitation = await site.CallAsync(Operator, HttpMethod.Post, "/api/invitations", new { name = Bob, send = true });
        invitation.Status.ShouldBe(400);
        invitation.Text.ShouldContain("Channels:Email:Host and PublicUrl");
    }
}
