using System.Globalization;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using static Approvals.Host.Tests.TwoPerson.AdminSite;

namespace Approvals.Host.Tests.TwoPerson;

[Trait("Tier", "CI")]
public sealed class OverrideTargetTests(AdminSite admin) : IClassFixture<AdminSite>
{
    private static readonly string Ci = Tokens.Create("ci", ["requester"], []);

    [Fact]
    public async Task Second_person_sees_the_target_only_while_the_override_is_pending()
    {
        var harmless = await AskAsync("echo hello");
        var dangerous = await AskAsync("DROP DATABASE shop");
        (await StatusForSamAsync(dangerous)).ShouldBe(404);

        var proposal = await ProposeOverrideAsync(dangerous);

        var page = (await admin.Site.CallAsync(Sam, HttpMethod.Get, proposal["/api".Length..])).VisibleText();
        page.ShouldMatch("Approve by override: Run.*Reason: Incident 77.*DROP DATABASE shop");
        page.ShouldContain("even during a freeze");
        page.ShouldContain("Reject the change “Approve by override: Run”");
        page.ShouldNotContain("echo hello");
        (await admin.ReadAsync(proposal)).ToString().ShouldNotContain("DROP DATABASE", customMessage: "the proposal stores no copy");
        (await StatusForSamAsync(dangerous), await StatusForSamAsync(harmless)).ShouldBe((200, 404));
        (await admin.PostAsync(Sam, dangerous + "/approve")).Status.ShouldBeOneOf(403, 404);
        (await admin.PostAsync(Sam, proposal + "/reject", new { reason = "No." })).Status.ShouldBe(200);
        (await StatusForSamAsync(dangerous)).ShouldBe(404);
    }

    [Fact]
    public async Task Override_names_the_service_and_the_change_of_its_target()
    {
        var source = Support.Sources.At(2);
        var body = new { title = "./deploy.sh", approvers = (string[])["user:ann"], concurrency = "cart", source };
        var target = (await admin.PostAsync(Ci, "/api/approvals", body)).Json.GetProperty("id").GetString();

        var proposal = await admin.ReadAsync(await ProposeOverrideAsync("/api/approvals/" + target));

        proposal.GetProperty("title").GetString().ShouldBe("Approve by override: ./deploy.sh · cart: Change 2");
    }

    [Fact]
    public async Task Override_of_a_critical_request_is_sent_during_quiet_hours_and_ends_with_its_target()
    {
        var now = TimeProvider.System.GetUtcNow();
        var quietHours = new { from = TimeOf(now.AddHours(-1)), to = TimeOf(now.AddHours(7)), timeZone = "UTC" };
        (await admin.Site.CallAsync(Sue, HttpMethod.Put, "/api/preferences", new { quietHours })).Status.ShouldBe(200);
        var target = await AskAsync("restart", "critical");

        var proposal = await ProposeOverrideAsync(target);

        await Eventually.Async(() => admin.Mailbox.Notifications.Any(
            mail => mail.To == "sue@example.com" && mail.Text.Contains(proposal[^36..], StringComparison.Ordinal)));
        (await admin.ReadAsync(proposal)).GetProperty("priority").GetString().ShouldBe("critical");
        (await admin.ReadAsync(proposal)).GetProperty("timeoutMs").GetInt64().ShouldBeLessThanOrEqualTo(15 * 60_000);
        (await admin.PostAsync(Ci, target + "/cancel")).Status.ShouldBe(200);
        await Eventually.Async(async () => (await admin.ReadAsync(proposal)).GetProperty("status").GetString() == "cancelled");

        static string TimeOf(DateTimeOffset time) => time.ToString("HH:mm", CultureInfo.InvariantCulture);
    }

    [Fact]
    public async Task Policy_checks_the_sign_in_when_an_override_is_proposed_and_not_again()
    {
        var policy = new { requesters = (string[])["user:kim"], approvers = (string[])["user:ann"], maxSignInAgeMs = 3_600_000 };
        await admin.ApproveAndApplyAsync(await admin.Site.CallAsync(Olga, HttpMethod.Put, "/api/policies/recent", policy));
        var created = await admin.PostAsync(Tokens.Create("kim", ["requester"], []), "/api/approvals", new { title = "Run" });
        var target = "/api/approvals/" + created.Json.GetProperty("id").GetString();
        var body = new { outcome = "approved", reason = "Incident 77." };
        var signedIn = Support.SignInTokens.Of("olga@example.com", TimeProvider.System.GetUtcNow(), "operator", "requester", "approver");

        (await admin.PostAsync(Olga, target + "/override", body)).Json.GetProperty("code").GetString().ShouldBe("sign-in-required");
        await admin.ApproveAndApplyAsync(await admin.PostAsync(signedIn, target + "/override", body));

        (await admin.ReadAsync(target)).GetProperty("status").GetString().ShouldBe("approved");
    }

    private async Task<int> StatusForSamAsync(string path) => (await admin.Site.CallAsync(Sam, HttpMethod.Get, path)).Status;

    private async Task<string> ProposeOverrideAsync(string target) =>
        RequestOf(await admin.PostAsync(Olga, target + "/override", new { outcome = "approved", reason = "Incident 77." }));

    private async Task<string> AskAsync(string command, string priority = "normal")
    {
        var body = new { title = "Run", approvers = (string[])["user:ann"], context = new { command }, priority, timeoutMs = 15 * 60_000 };
        return "/api/approvals/" + (await admin.PostAsync(Ci, "/api/approvals", body)).Json.GetProperty("id").GetString();
    }
}
