using System.Globalization;
using System.Text.Json;
using Approvals.Application.Cluster;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using static Approvals.Host.Tests.Evidence.EvidenceSite;

namespace Approvals.Host.Tests.Evidence;

/// <summary>Freezes in the evidence and the statistics, and after a deactivation or an erasure.</summary>
[Trait("Tier", "CI")]
public sealed class FreezeRecordTests : IAsyncLifetime
{
    private static readonly string Ann = TokenOf("ann", "approver");
    private static readonly string Rita = TokenOf("rita", "requester");
    private static readonly string Olga = TokenOf("olga", "operator");
    private static readonly string Root = TokenOf("root", "operator");
    private static readonly object Deploy = new { title = "Deploy", approvers = (string[])["user:ann@example.com"] };

    private readonly EvidenceSite site = new();

    public static TheoryData<string> Databases => LocalSite.Providers;

    public Task InitializeAsync() => Task.CompletedTask;

    public Task DisposeAsync() => site.DisposeAsync();

    [Fact]
    public async Task Schedule_is_in_the_evidence_and_stays_in_force_without_its_erased_creator()
    {
        await site.InitializeAsync();
        object[] weekly = [TestFreezes.SpanAround(TimeProvider.System.GetUtcNow())];
        string[] services = ["shop"];
        await site.PostAsync(Olga, "/api/freeze-schedules", new { reason = "Ask olga@example.com", services, timeZone = "UTC", weekly });

        (await site.TextAsync("summary.html")).ShouldContain("<td>Ask olga@example.com</td><td>Deployments of shop</td>");
        (await GetAsync("/audit")).VisibleText().ShouldContain("Created a freeze schedule");
        await site.PostAsync(Root, "/api/people/olga@example.com/erase", new { reason = "Left" });

        foreach (var path in (string[])["/api/freeze-schedules", "/api/freezes"])
        {
            var listed = (await GetAsync(path)).Text;
            listed.ShouldContain("\"active\":true");
            listed.ShouldNotContain("olga");
        }
    }

    [Fact]
    public async Task Evidence_lists_the_freeze_and_only_the_requests_that_passed_it()
    {
        await site.InitializeAsync();
        var earlier = await ApproveAsync();
        var freeze = await FreezeAsync("Incident <7>");
        var exempted = await ApproveAsync();
        var overridden = await site.AskAsync(Rita, Deploy);
        var released = await ApproveAsync();
        await site.PostAsync(Olga, $"/api/approvals/{exempted}/exempt", new { reason = "Hotfix" });
        await site.PostAsync(Olga, $"/api/approvals/{overridden}/override", new { outcome = "approved", reason = "Urgent" });
        var planned = new { reason = "Holiday", from = TimeProvider.System.GetUtcNow().AddDays(1) };
        var holiday = (await site.PostAsync(Olga, "/api/freezes", planned)).Json.GetProperty("id");
        await site.SendAsync(Olga, HttpMethod.Delete, $"/api/freezes/{holiday}");

        (await site.RowsAsync("history.csv")).Single(row => row["id"] == earlier)["effectiveStatus"].ShouldBe("approved");
        (await site.TextAsync("summary.html")).ShouldContain("Still on");
        await LiftAsync(freeze, released);

        var position = (await site.EntriesAsync("type=request.exempted")).Single().GetProperty("position");
        (await site.ExceptionsAsync(exempted, "actor", "details", "logPosition"))
            .ShouldBe([$"freeze-exemption | user:olga@example.com | Hotfix | {position}"]);
        (await site.ExceptionsAsync(overridden, "details")).ShouldBe(["override | Urgent", "freeze-exemption | Urgent"]);
        (await site.ExceptionsAsync(released)).ShouldBeEmpty();
        (await site.RowsAsync("votes.csv")).Single(row => row["id"] == released)["rule"].ShouldBe("1");
        (await site.TextAsync("summary.html")).ShouldSatisfyAllConditions(
            page => page.ShouldContain("<td>Incident &lt;7&gt;</td><td>All requests</td>"),
            page => page.ShouldNotContain("Still on"),
            page => page.ShouldNotContain("Holiday"));
        (await GetAsync("/audit")).VisibleText().ShouldSatisfyAllConditions(
            page => page.ShouldContain("Created a freeze"),
            page => page.ShouldContain("Exempted a request from a freeze"),
            page => page.ShouldContain("Lifted a freeze"));
    }

    [MatrixTheory]
    [MemberData(nameof(Databases))]
    public async Task Time_on_hold_is_neither_time_to_decide_nor_a_missing_vote(string provider)
    {
        site.Site = await LocalSite.StartAsync(provider);
        var freeze = await FreezeAsync("Incident");
        var id = await ApproveAsync();
        var first = (await GetAsync($"/api/approvals/{id}")).Json;

        (await AverageAsync()).ValueKind.ShouldBe(JsonValueKind.Null);
        var page = (await GetAsync("/statistics")).VisibleText();
        page.ShouldContain("1 waits only for a freeze or a start time.");
        page.ShouldNotContain("Any approver");
        var backlog = await site.Site.Host.Services.GetRequiredService<IBacklogReader>().WaitingAsync(default);
        backlog.OldestPending.ShouldBe(TimeSpan.Zero);
        var retracted = (await site.SendAsync(Ann, HttpMethod.Delete, $"/api/approvals/{id}/vote")).Json;
        var second = (await site.PostAsync(Ann, $"/api/approvals/{id}/approve")).Json;
        await LiftAsync(freeze, id);

        var firstRound = TimeOf(first, "updatedAt") - TimeOf(first, "createdAt");
        var secondRound = TimeOf(second, "updatedAt") - TimeOf(retracted, "updatedAt");
        var expected = (firstRound + secondRound).TotalMilliseconds;
        (await AverageAsync()).GetDouble().ShouldBe(expected, 1);
        var row = (await site.RowsAsync("history.csv")).Single();
        double.Parse(row["timeToDecisionMs"], CultureInfo.InvariantCulture).ShouldBe(expected, 1);
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Databases))]
    public async Task Erasure_removes_a_person_from_freezes_and_keeps_the_requests_that_were_only_held(string provider)
    {
        site.Site = await LocalSite.StartAsync(provider);
        var first = await FreezeAsync("Ask olga@example.com");
        var held = await ApproveAsync();
        var exempted = await ApproveAsync();
        await site.PostAsync(Olga, $"/api/approvals/{exempted}/exempt", new { reason = "Hotfix" });
        await LiftAsync(first, held);
        await FreezeAsync("Ask \"olga@example.com\" first");
        (await site.SendAsync(Root, HttpMethod.Get, "/api/people/olga@example.com/export")).Text.ShouldContain("Hotfix");

        await site.PostAsync(Root, "/api/people/olga@example.com/erase", new { reason = "Left the company" });

        foreach (var path in (string[])["freezes", "audit/admin", $"approvals/{held}", $"approvals/{exempted}"])
            (await GetAsync("/api/" + path)).Text.ShouldNotContain("olga", customMessage: path);
        (await GetAsync($"/api/approvals/{held}")).Json.GetProperty("title").GetString().ShouldBe("Deploy");
        (await GetAsync($"/api/approvals/{exempted}")).Text.ShouldNotContain("Hotfix");
        (await site.ExceptionsAsync(exempted)).ShouldBe(["freeze-exemption"]);
        var later = (await GetAsync($"/api/approvals/{await ApproveAsync()}")).Json;
        later.GetProperty("hold").GetProperty("reason").GetString().ShouldBe("Ask \"(erased)\" first");
    }

    [Fact]
    public async Task Deactivation_keeps_the_votes_of_a_ready_request_and_cancels_the_users_own()
    {
        await site.InitializeAsync();
        using var otto = await site.JoinAsync(Root, "otto", ["operator"]);
        using var bob = await site.JoinAsync(Root, "bob", ["approver", "requester"]);
        var freeze = await FreezeAsync("Incident");
        string[] approvers = ["user:bob@example.com"];
        var voted = await site.AskAsync(Rita, new { title = "Voted", approvers });
        (await bob.CallAsync(HttpMethod.Post, $"/api/approvals/{voted}/approve")).Status.ShouldBe(200);
        var autoApprove = new { path = "/safe", op = "eq", value = true };
        var automatic = await site.AskAsync(Rita, new { title = "Unattended", approvers, autoApprove, context = new { safe = true } });
        var own = (await bob.CallAsync(HttpMethod.Post, "/api/approvals", Deploy)).Json.GetProperty("id").GetString()!;
        await site.PostAsync(Ann, $"/api/approvals/{own}/approve");

        var question = await otto.GetAsync("/people/deactivate?name=bob@example.com");
        question.VisibleText().ShouldNotContain("Unattended");
        await otto.SubmitAsync(question, "/people/deactivate");

        await BecomesAsync(own, "cancelled");
        (await otto.TextAsync($"/approvals/{automatic}")).ShouldNotContain("Too few people can vote");
        await LiftAsync(freeze, voted);
        await BecomesAsync(automatic, "approved");
    }

    private static DateTimeOffset TimeOf(JsonElement request, string name) => request.GetProperty(name).GetDateTimeOffset();

    private Task<BrowserResponse> GetAsync(string path) => site.SendAsync(Auditor, HttpMethod.Get, path);

    private async Task<JsonElement> AverageAsync() =>
        (await GetAsync("/api/approvals/statistics")).Json.GetProperty("timeToDecisionMs").GetProperty("average");

    private async Task<string> FreezeAsync(string reason) =>
        (await site.PostAsync(Olga, "/api/freezes", new { reason })).Json.GetProperty("id").GetString()!;

    /// <summary>Creates a request, and casts the only vote that it needs.</summary>
    private async Task<string> ApproveAsync()
    {
        var id = await site.AskAsync(Rita, Deploy);
        await site.PostAsync(Ann, $"/api/approvals/{id}/approve");
        return id;
    }

    private async Task LiftAsync(string freeze, string released)
    {
        await site.SendAsync(Olga, HttpMethod.Delete, "/api/freezes/" + freeze);
        await BecomesAsync(released, "approved");
    }

    private Task BecomesAsync(string id, string status) =>
        Eventually.Async(async () => (await GetAsync($"/api/approvals/{id}")).Json.GetProperty("status").ValueEquals(status));
}
