using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Reporting;

/// <summary>Pages, lists, notices and exports agree on the attempts of an action.</summary>
[Collection(WithSqliteServices.Name)]
[Trait("Tier", "CI")]
public sealed class AttemptPageTests(SqliteServices services)
{
    private const string Revoke = "Revoke approval";

    private static readonly User Root = User.Of("root@company.com", ["operator"]);

    private readonly string name = "attempt-" + Guid.NewGuid().ToString("N");

    private Service Service => services.One;

    private User Shop => User.Of($"shop-{name}@company.com", ["requester"]);

    private User Ann => User.Approver($"ann-{name}@company.com");

    [Fact]
    public async Task Page_offers_a_revocation_until_the_fourth_attempt_succeeds()
    {
        var approval = await ApprovedAsync();
        for (var attempt = 1; attempt <= 3; attempt++)
        {
            await StartAsync(approval);
            (await PageAsync(approval)).ShouldContain(Revoke);
            await ReportAsync(approval, "failed");
            (await PageAsync(approval)).ShouldContain(Revoke);
        }

        await StartAsync(approval);
        await ReportAsync(approval, "succeeded");

        var page = await PageAsync(approval);
        page.ShouldContain("Succeeded</span> on the fourth attempt.");
        page.ShouldNotContain(Revoke);
        foreach (var timeline in new[] { page, await PageAsync(approval, "/timeline") })
        {
            timeline.AsSpan().Count("started the action").ShouldBe(4);
            timeline.AsSpan().Count("reported that the action failed").ShouldBe(3);
        }

        (await TextAsync(Ann, "/embed/cards/" + approval.Id)).ShouldContain("succeeded on the fourth attempt");
        (await TextAsync(Shop, "/history")).ShouldMatch(@"Succeeded</span>\s*<small[^>]*>Attempt 4<");
        (await CsvAsync()).ShouldMatch("\"succeeded\",.*,\"4\"(,\"\"){4},\"attempt-[0-9a-f]+\"(,\"\"){5}\r\n");
        (await PageAsync(await AskAsync())).ShouldContain("and succeeded on the fourth attempt.");
    }

    [Fact]
    public async Task Nothing_shows_a_failure_as_the_state_while_the_next_attempt_runs()
    {
        var approval = await FailedAsync();

        await StartAsync(approval);

        foreach (var path in new[] { "/approvals/" + approval.Id, "/embed/cards/" + approval.Id, "/history", "/requests" })
        {
            var html = await TextAsync(Shop, path);
            var isTable = path is "/history" or "/requests";
            html.ShouldContain(isTable ? ">Attempt 2<" : "Started the second attempt", Case.Sensitive, path);
            // History has a filter for failures.
            html.Replace(">Failed</option>", "", StringComparison.Ordinal).ShouldNotContain(">Failed<", Case.Sensitive, path);
        }

        (await CsvAsync()).ShouldNotContain("failed");
        (await PageAsync(await AskAsync())).ShouldContain("No result has been reported for the second attempt.");
    }

    [Fact]
    public async Task Revocation_after_a_failure_did_not_come_too_late()
    {
        var approval = await FailedAsync();
        (await PageAsync(approval, "/revoke-approval")).ShouldContain("but prevents further attempts.");

        (await approval.Post(Ann, "/revoke", new { reason = "Stop retrying." })).Expect(200);

        (await PageAsync(approval)).ShouldContain("The action had already started. The revocation prevents only further attempts.");
    }

    [Fact]
    public async Task Start_without_a_claim_stays_a_start_after_a_newer_one()
    {
        var older = await ApprovedAsync();
        (await older.Post(Shop, "/start", new { claim = false })).Expect(200);
        (await PageAsync(older)).ShouldContain(Revoke);

        await StartAsync(await ApprovedAsync());

        var page = await PageAsync(older);
        page.ShouldMatch("<p data-started>Started <time");
        page.ShouldNotContain("No start");
        page.ShouldNotContain("Superseded");
        (await CsvAsync()).Split("\r\n").Single(row => row.Contains(older.Id, StringComparison.Ordinal)).ShouldNotContain("revoked");
        (await TextAsync(Shop, "/api/approvals/history?effectiveStatus=revoked")).ShouldNotContain(older.Id);
    }

    [Fact]
    public async Task Erasure_finds_a_person_who_is_named_only_in_an_earlier_attempt()
    {
        var person = $"max-{name}@company.com";
        var approval = await ApprovedAsync();
        await StartAsync(approval);
        (await approval.Post(Shop, "/result", new { outcome = "failed", message = $"No mailbox for {person}" })).Expect(200);
        await StartAsync(approval);
        await ReportAsync(approval, "succeeded");

        (await Service.PostAsync(Root, $"/api/people/{person}/erase", new { reason = "Erasure request" })).Expect(200);

        (await approval.Get(Root, "/audit")).Expect(200).Text.ShouldNotContain(person);
        (await PageAsync(approval, "/timeline")).ShouldNotContain(person);
    }

    private Task<Approval> AskAsync() => Service.CreateAsync(
        Shop, new { title = "Deploy", approvers = new[] { "user:" + Ann.Name }, concurrency = name, context = new { name } });

    private async Task<Approval> ApprovedAsync()
    {
        var approval = await AskAsync();
        (await approval.Approve(Ann)).Expect(200);
        return approval;
    }

    private async Task<Approval> FailedAsync()
    {
        var approval = await ApprovedAsync();
        await StartAsync(approval);
        await ReportAsync(approval, "failed");
        return approval;
    }

    private async Task StartAsync(Approval approval)
    {
        var path = $"/api/approvals/{approval.Id}/start";
        (await Service.SendAsync(Shop, HttpMethod.Post, path, new { reportsResult = true }, ("Idempotency-Key", approval.Id))).Expect(200);
    }

    private async Task ReportAsync(Approval approval, string outcome) =>
        (await approval.Post(Shop, "/result", new { outcome })).Expect(200);

    private Task<string> PageAsync(Approval approval, string route = "") => TextAsync(Ann, $"/approvals/{approval.Id}{route}");

    private async Task<string> TextAsync(User reader, string path) => (await Service.GetAsync(reader, path)).Expect(200).Text;

    private async Task<string> CsvAsync() =>
        (await Service.SendAsync(Shop, HttpMethod.Get, "/api/approvals/history", null, ("Accept", "text/csv"))).Text;
}
