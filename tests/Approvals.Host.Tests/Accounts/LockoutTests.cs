using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Support;
using Approvals.Testing;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

[Trait("Tier", "CI")]
[Collection(WithMailboxSite.Name)]
public sealed class LockoutTests(SharedMailboxSite shared)
{
    public static TheoryData<string> Databases => Providers;

    private string Ann { get; } = Unique.Email("ann");

    private string Bob { get; } = Unique.Email("bob");

    [MatrixTheory]
    [MemberData(nameof(Databases))]
    public async Task Stranger_locks_only_unknown_browsers_and_the_user_and_operators_are_told(string provider)
    {
        var mailbox = new Mailbox();
        await using var site = await StartAsync(provider, mailbox);
        using var ann = await site.JoinAsync(Ann, ["operator"]);
        using var laptop = await site.JoinAsync(Bob);
        (await SubmitAsync(laptop, "/sign-out")).Status.ShouldBe(303);
        await LockAsync(site);

        (await mailbox.NextAsync()).Subject.ShouldContain("locked");
        site.Host.Log.ShouldContain(line => line.Contains($"{Bob} was locked", StringComparison.Ordinal));
        (await ann.GetAsync("/people")).Text.ShouldContain("Locked");
        await site.SqlAsync("UPDATE sign_in_attempts SET failures = 100");
        (await SignInAsync(laptop, Bob, Password)).Status.ShouldBe(303);
        (await SignInAsync(ann, Bob, Password)).Status.ShouldBe(429, "another user's device cookie does not count");
        await site.AgeAsync("sign_in_attempts", "attempted_at", TimeSpan.FromMinutes(16));
        using var phone = site.Host.Visitor();
        (await SignInAsync(phone, Bob, Password)).Text.ShouldContain("may be locked");

        (await SubmitAsync(laptop, "/people/unlock", ("name", Bob))).Status.ShouldBe(403);
        (await FollowAsync(ann, await SubmitAsync(ann, "/people/unlock", ("name", Bob)))).Text.ShouldContain("Unlocked");
        (await SignInAsync(phone, Bob, Password)).Status.ShouldBe(303);
        (await laptop.GetAsync("/api/me")).Status.ShouldBe(200, "unlocking ends no session");
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Databases))]
    public async Task Known_browser_has_its_own_limit_and_a_forged_cookie_is_ignored(string provider)
    {
        var site = await shared.OnAsync(provider);
        using var laptop = await site.JoinAsync(Bob);
        using var phone = site.Host.Visitor();
        (await SignInAsync(phone, Bob, Password)).SetCookie("approvals-browser")!.ShouldContain("httponly");
        (await SignInAsync(laptop, Bob, OtherPassword)).Status.ShouldBe(401);
        await site.SqlAsync("UPDATE sign_in_attempts SET failures = 20");
        (await SignInAsync(laptop, Bob, Password)).Status.ShouldBe(429);
        (await SignInAsync(phone, Bob, Password)).Status.ShouldBe(303);

        await site.SqlAsync($"UPDATE local_accounts SET failures = 100, known_browser_failures = 100 WHERE name = 'user:{Bob}'");
        (await SignInAsync(phone, Bob, Password)).Status.ShouldBe(401);
        (await site.CallAsync(Operator, HttpMethod.Post, $"/api/people/{Bob}/unlock")).Status.ShouldBe(200);
        (await SignInAsync(laptop, Bob, Password)).Status.ShouldBe(303);

        await LockAsync(site);
        using var forger = site.Host.Visitor();
        forger.Cookies.Add(site.Host.Url, new System.Net.Cookie("approvals-browser", "forged"));
        (await SignInAsync(forger, Bob, Password)).Status.ShouldBe(401);
    }

    [Fact]
    public async Task Reset_by_email_and_the_server_command_clear_a_lock()
    {
        var site = await shared.OnAsync("sqlite");
        (await site.JoinAsync(Bob)).Dispose();
        await LockAsync(site);
        Mailbox.LinkIn(await shared.Mailbox.NextToAsync(Bob)).AbsoluteUri.ShouldBe(PublicUrl + "/forgot-password");
        using var browser = site.Host.Visitor();
        await ForgotAsync(browser, Bob);
        var link = Mailbox.LinkIn(await shared.Mailbox.NextToAsync(Bob)).AbsolutePath;
        (await SubmitAsync(browser, link, ("password", Password))).Status.ShouldBe(303);
        (await SignInAsync(site.Host.Visitor(), Bob, Password)).Status.ShouldBe(303);

        await LockAsync(site);
        (await UnlockAsync("nobody")).ShouldBe(1);
        (await UnlockAsync(Bob)).ShouldBe(0);
        (await SignInAsync(site.Host.Visitor(), Bob, Password)).Status.ShouldBe(303);

        Task<int> UnlockAsync(string name) => OperatorCommands.RunAsync(
            ["unlock", name],
            () => Settings.Read(("Database:Provider", "sqlite"), ("Database:ConnectionString", site.Database.ConnectionString)),
            TextWriter.Null,
            TextWriter.Null);
    }

    private async Task LockAsync(LocalSite site)
    {
        await site.SqlAsync($"UPDATE local_accounts SET failures = 99 WHERE name = 'user:{Bob}'");
        using var stranger = site.Host.Visitor();
        (await SignInAsync(stranger, Bob, OtherPassword)).Status.ShouldBe(401);
    }
}
