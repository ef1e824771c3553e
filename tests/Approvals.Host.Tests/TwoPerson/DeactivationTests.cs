using System.Text.Json;
using Approvals.Application.Health;
using Approvals.Domain.Principals;
using Approvals.Host.Health;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.TwoPerson;

/// <summary>A deactivation needs no approval, so it must neither approve anything nor go unnoticed.</summary>
[Trait("Tier", "CI")]
public sealed class DeactivationTests
{
    private const string Admins = "user:olga@example.com,user:sam@example.com";
    private const string Lockout = "too few admin approvers are available";

    [MatrixTheory]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Timeout_does_not_approve_once_every_approver_is_deactivated(string provider)
    {
        await using var team = await LocalTeam.StartAsync(provider, Admins);
        var olga = await team.JoinAsync("olga", Roles.Operator | Roles.Requester);
        var sam = await team.JoinAsync("sam", Roles.Approver);
        await team.JoinAsync("ann", Roles.Approver, "release");
        await team.JoinAsync("bob", Roles.Approver, "release");
        await DeactivateAsync(olga, "ann");
        (await DecisionAsync(olga, "group:release")).GetProperty("outcome").GetString().ShouldBe("approved", "Bob could have objected");

        await DeactivateAsync(olga, "bob");

        foreach (var approvers in (string[])["group:release", "user:ann@example.com user:bob@example.com"])
        {
            var decision = await DecisionAsync(olga, approvers);
            $"{decision.GetProperty("outcome")} {decision.GetProperty("cause")}".ShouldBe("rejected timeout", approvers);
            decision.GetProperty("reason").GetString()!.ShouldContain("too few approvers");
        }

        await AdminSite.ShowsAsync(sam, "/notifications", "bob@example.com");
        var mails = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => team.Mailbox.NextAsync()));
        mails.Count(mail => mail.To == "sam@example.com" && mail.Subject.Contains("deactivated the account of")).ShouldBe(2);
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Neither_the_deactivating_approver_nor_an_invited_one_counts_as_able_to_object(string provider)
    {
        await using var team = await LocalTeam.StartAsync(provider, "group:release");
        var olga = await team.JoinAsync("olga", Roles.Operator | Roles.Approver, "release");
        var rita = await team.JoinAsync("rita", Roles.Requester);
        await team.JoinAsync("ann", Roles.Approver, "release");
        await team.Site.Invitations.IssueAsServerAsync(new(Principal.User("eve@example.com"), Roles.Approver, []), default);

        await DeactivateAsync(olga, "ann");

        (string, int, string)[] cases =
        [
            ("user:ann@example.com user:olga@example.com", 2, "rejected"), ("group:release", 2, "rejected"),
            ("user:ann@example.com user:eve@example.com", 1, "rejected"), ("group:release", 1, "approved"),
        ];
        foreach (var (approvers, min, outcome) in cases)
            (await DecisionAsync(rita, approvers, min)).GetProperty("outcome").GetString().ShouldBe(outcome, $"{min} of {approvers}");
        var mails = await Task.WhenAll(team.Mailbox.NextAsync(), team.Mailbox.NextAsync());
        mails.Select(mail => mail.To).ShouldContain("ann@example.com", "an admin approver hears of their own deactivation");
    }

    [Fact]
    public async Task Timeout_does_not_approve_if_the_only_approver_was_deactivated_for_a_while()
    {
        await using var site = await LocalSite.StartAsync("sqlite");
        using var olga = await site.JoinAsync("olga@example.com", ["operator", "requester"]);
        (await site.JoinAsync("ann@example.com")).Dispose();
        var request = await AskAsync(olga, "user:ann@example.com", timeoutMs: 60_000);
        await DeactivateAsync(olga, "ann");
        (await site.JoinAsync("ann@example.com")).Dispose();

        site.Host.AdvanceClock(TimeSpan.FromMinutes(1));

        (await DecidedAsync(olga, request)).GetProperty("reason").GetString()!.ShouldContain("too few approvers");
        (await olga.GetAsync(request["/api".Length..])).VisibleText().ShouldContain("too few approvers");
    }

    [Fact]
    public async Task Timeout_does_not_approve_after_the_server_has_missed_the_deadline()
    {
        await using var site = await LocalSite.StartAsync("sqlite");
        using var olga = await site.JoinAsync("olga@example.com", ["requester"]);
        var request = await AskAsync(olga, "user:ann@example.com", timeoutMs: 120_000);

        site.Host.AdvanceClock(TimeSpan.FromMinutes(8));

        var decision = await DecidedAsync(olga, request);
        decision.GetProperty("outcome").GetString().ShouldBe("rejected");
        decision.GetProperty("reason").GetString()!.ShouldContain("server was unavailable");
    }

    [Fact]
    public async Task Timeout_does_not_approve_after_the_database_has_refused_a_rejection()
    {
        await using var site = await LocalSite.StartAsync("postgres");
        using var olga = await site.JoinAsync("olga@example.com", ["requester"]);
        using var ann = await site.JoinAsync("ann@example.com");
        await site.SqlAsync("""
            CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';
            CREATE TRIGGER refuse BEFORE INSERT ON approval_audit_log FOR EACH ROW WHEN (NEW.version > 1) EXECUTE FUNCTION refuse()
            """);
        var request = await AskAsync(olga, "user:ann@example.com", timeoutMs: 1000);

        (await ann.CallAsync(HttpMethod.Post, request + "/reject", new { reason = "No" })).Status.ShouldBe(503);
        await site.SqlAsync("DROP FUNCTION refuse CASCADE");

        (await DecidedAsync(olga, request)).GetProperty("reason").GetString()!.ShouldContain("server was unavailable");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Confirmation_proposal_and_health_check_warn_about_a_lockout(bool isAway)
    {
        await using var team = await LocalTeam.StartAsync("sqlite", Admins);
        var olga = await team.JoinAsync("olga", Roles.Operator);
        var sam = await team.JoinAsync("sam", Roles.Approver);
        await team.JoinAsync("ann", Roles.Approver);
        (await CheckAsync()).Status.ShouldBe(CheckStatus.Ok);
        (await olga.GetAsync("/people/deactivate?name=sam@example.com")).VisibleText().ShouldContain(Lockout);
        (await olga.GetAsync("/people/deactivate?name=ann@example.com")).VisibleText().ShouldNotContain(Lockout);
        (await olga.CallAsync(HttpMethod.Post, "/api/people/sam@example.com/erase", new { reason = "Left" })).Text.ShouldContain(Lockout);
        var now = TimeProvider.System.GetUtcNow();
        var outOfOffice = new { from = now.AddDays(-1), to = now.AddDays(9), @delegate = "user:ann@example.com" };

        if (isAway)
            (await sam.CallAsync(HttpMethod.Put, "/api/preferences", new { outOfOffice })).Status.ShouldBe(200);
        else
            await DeactivateAsync(olga, "sam");

        (await CheckAsync()).Text.ShouldContain("to approve the changes of olga@example.com");
        (await olga.GetAsync(await AdminSite.ProposeAsync(olga, "/groups", ("name", "team")))).VisibleText().ShouldContain(Lockout);

        Task<CheckResult> CheckAsync() => team.Site.Host.Services.GetRequiredService<HealthMonitor>()
            .RefreshAsync(ServerChecks.All.Single(check => check.Code == "admin-approvers"), default);
    }

    [Fact]
    public async Task Proposal_whose_approver_was_invited_again_advises_a_new_proposal()
    {
        await using var team = await LocalTeam.StartAsync("sqlite", Admins);
        var olga = await team.JoinAsync("olga", Roles.Operator);
        await team.JoinAsync("sam", Roles.Approver);
        await DeactivateAsync(olga, "sam");
        var proposal = await AdminSite.ProposeAsync(olga, "/groups", ("name", "team"));

        await team.JoinAsync("sam", Roles.Approver);

        (await olga.GetAsync(proposal)).VisibleText().ShouldContain("cancel this request, and propose the change again");
    }

    private static async Task DeactivateAsync(BrowserClient browser, string name) =>
        (await LocalSite.SubmitAsync(browser, "/people/deactivate", ("name", $"{name}@example.com"))).Status.ShouldBeLessThan(400);

    private static async Task<string> AskAsync(BrowserClient browser, string approvers, int timeoutMs, int min = 1)
    {
        var names = approvers.Split(' ');
        var body = new { title = "Deploy", approvers = names, requireMinApprovers = min, timeoutMs, timeoutAction = "approve" };
        var created = await browser.CallAsync(HttpMethod.Post, "/api/approvals", body);
        created.Status.ShouldBe(201, created.Text);
        return "/api/approvals/" + created.Json.GetProperty("id").GetString();
    }

    private static async Task<JsonElement> DecisionAsync(BrowserClient browser, string approvers, int min = 1) =>
        await DecidedAsync(browser, await AskAsync(browser, approvers, timeoutMs: 1000, min));

    private static async Task<JsonElement> DecidedAsync(BrowserClient browser, string request)
    {
        JsonElement decision = default;
        await Eventually.Async(async () =>
        {
            // A new request makes the node read the database's clock again.
            await browser.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Other" });
            decision = (await browser.GetAsync(request)).Json.GetProperty("decision");
            return decision.ValueKind == JsonValueKind.Object;
        });
        return decision;
    }
}
