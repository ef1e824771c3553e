using System.Text.Json;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Review;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Starting;

/// <summary>The order of starts and the end of a hold on the pages, without JavaScript.</summary>
/// <remarks>The tests of freezes and statistics have their own servers.</remarks>
[Collection(WithRequestPages.Name)]
[Trait("Tier", "CI")]
public sealed class OrderPageTests(SharedLocalSite shared) : IDisposable
{
    private const long Hour = 3_600_000;

    private readonly string annName = Unique.Email("ann");

    private BrowserClient olga = null!;
    private BrowserClient ann = null!;

    private string[] Approvers => ["user:" + annName];

    public void Dispose()
    {
        olga?.Dispose();
        ann?.Dispose();
    }

    [Fact]
    public async Task Approver_sees_the_other_runs_and_releases_a_dead_one()
    {
        await JoinAsync(await shared.OnAsync("sqlite"));
        var body = new { title = "Deploy", approvers = Approvers, concurrency = "production" };
        var old = await ApproveAsync(await AskAsync(body));
        var dead = await ApproveAsync(await AskAsync(body));
        (await olga.CallAsync(HttpMethod.Post, $"/api{dead}/start", new { reportsResult = true })).Status.ShouldBe(200);
        var next = await AskAsync(body);
        (await ann.TextAsync(old)).ShouldContain("A newer request in this concurrency group has started, so this one can't start.");
        (await ann.TextAsync(dead)).ShouldNotContain("Waiting for another run");
        (await ann.TextAsync(next)).ShouldContain("has not reported a result");
        (await ann.TextAsync(next)).ShouldContain("Concurrency group: production");
        foreach (var path in (string[])[old, "/history"])
            (await ann.TextAsync(path)).ShouldMatch(@"Deploy\s*Superseded", path);
        await ApproveAsync(next);
        (await ann.TextAsync(next)).ShouldContain("Release that run");

        var question = await ann.GetAsync(next + "/release");
        var page = await LocalSite.FollowAsync(ann, await ann.SubmitAsync(question, next + "/release", ("reason", "The runner died")));

        page.VisibleText().ShouldMatch("released another run, which had no result.*View that run");
        page.Text.ShouldContain($"href=\"{dead}\"");
        page.VisibleText().ShouldNotContain("Waiting for another run");
        (await ann.TextAsync(dead)).ShouldContain("Released without a result.");
    }

    [Fact]
    public async Task Dead_run_is_released_on_its_own_page_and_then_shows_that()
    {
        await JoinAsync(await shared.OnAsync("sqlite"));
        var dead = await ApproveAsync(await AskAsync(new { title = "Deploy", approvers = Approvers, concurrency = "production" }));
        (await olga.CallAsync(HttpMethod.Post, $"/api{dead}/start", new { reportsResult = true })).Status.ShouldBe(200);
        (await ann.TextAsync(dead)).ShouldContain("Release this run");
        (await ann.TextAsync(dead)).ShouldNotContain("Released without a result");

        var question = await ann.GetAsync(dead + "/release");
        var page = await LocalSite.FollowAsync(ann, await ann.SubmitAsync(question, dead + "/release", ("reason", "The runner died")));

        page.VisibleText().ShouldContain("Released without a result.");
        page.VisibleText().ShouldContain("released this run, which had no result");
        page.VisibleText().ShouldNotContain("holds its concurrency group");
        page.Text.ShouldNotContain("<p data-started>Started");
    }

    [Fact]
    public async Task Superseded_approval_is_not_listed_as_usable()
    {
        await using var site = await LocalSite.StartAsync("sqlite");
        await JoinAsync(site);
        var old = await ApproveAsync(await AskAsync(new { title = "Old build", approvers = Approvers, concurrency = "shop" }));
        var newer = await ApproveAsync(await AskAsync(new { title = "New build", approvers = Approvers, concurrency = "shop" }));
        (await olga.CallAsync(HttpMethod.Post, $"/api{newer}/start", new { })).Status.ShouldBe(200);

        (await olga.TextAsync("/history?status=still-approved")).ShouldNotContain("Old build");
        (await olga.TextAsync("/history?status=superseded")).ShouldMatch(@"Old build\s*Superseded");
        (await olga.TextAsync("/history?status=superseded")).ShouldNotContain("New build");
        (await olga.TextAsync("/statistics")).ShouldMatch(@"Revoked or superseded\s*1");
        var listed = (await olga.GetAsync("/api/approvals/history?effectiveStatus=revoked")).Json.GetProperty("items");
        foreach (var view in (JsonElement[])[listed.EnumerateArray().ShouldHaveSingleItem(), (await olga.GetAsync("/api" + old)).Json])
            (view.GetProperty("title").GetString(), view.GetProperty("effectiveStatus").GetString()).ShouldBe(("Old build", "revoked"));
        (await olga.GetAsync("/history.csv?q=old")).Text.ShouldContain(",\"revoked\",");
    }

    [Fact]
    public async Task Superseded_request_does_not_promise_a_start_after_its_hold()
    {
        await JoinAsync(await shared.OnAsync("sqlite"));
        var rules = new { approvers = Approvers, shareConcurrency = true };
        (await olga.CallAsync(HttpMethod.Put, "/api/policies/order", rules)).Status.ShouldBe(201);
        var notBefore = TimeProvider.System.GetUtcNow().AddHours(8);
        var scheduled = await AskAsync(new { title = "Build", policy = "order", concurrency = "shop", workflowId = "ci", notBefore });
        (await ann.TextAsync(scheduled)).ShouldContain("stays on hold");
        var hotfix = await ApproveAsync(await AskAsync(new { title = "Hotfix", policy = "order", concurrency = "shop" }));

        (await olga.CallAsync(HttpMethod.Post, $"/api{hotfix}/start", new { reportsResult = true })).Status.ShouldBe(200);

        var page = await ann.TextAsync(scheduled);
        page.ShouldContain("this one can't start");
        page.ShouldNotContain("stays on hold");
    }

    [Theory]
    [InlineData(72, "will be rejected", "on hold until")]
    [InlineData(0.5, "on hold until", "will be rejected")]
    public async Task Page_names_only_what_comes_first_during_a_freeze(double hours, string first, string later)
    {
        await using var site = await LocalSite.StartAsync("sqlite");
        await JoinAsync(site);
        var until = TimeProvider.System.GetUtcNow().AddHours(hours);
        (await olga.CallAsync(HttpMethod.Post, "/api/freezes", new { reason = "Holidays", until })).Status.ShouldBe(201);
        var request = await AskAsync(new { title = "Deploy", approvers = Approvers, validForMs = Hour, timeoutMs = 4 * Hour });

        var before = await ann.TextAsync(request);
        var after = await ann.TextAsync(await ApproveAsync(request));

        before.ShouldContain(first);
        before.ShouldNotContain(later);
        after.ShouldContain(first);
        // The timeline says what happened, including the end of the freeze.
        after.ShouldNotContain("and is " + later);
    }

    [Fact]
    public async Task Approver_sees_both_ends_of_a_start_window()
    {
        await JoinAsync(await shared.OnAsync("sqlite"));
        var day = FormattableString.Invariant($"{TimeProvider.System.GetUtcNow().AddDays(3):yyyy-MM-dd}");
        var request = await AskAsync(new { title = "Migrate", approvers = Approvers, notBefore = day + "T21:00:00Z", validForMs = Hour });

        foreach (var path in (string[])[request, "/"])
            (await ann.TextAsync(path)).ShouldMatch("can start between .*21:00.* and .*22:00", path);
        (await ann.TextAsync("/embed/cards/" + request["/approvals/".Length..])).ShouldMatch("Start window.*21:00.* to .*22:00");
    }

    [Fact]
    public async Task Deploy_template_names_its_environment_and_its_validity_can_be_edited()
    {
        await JoinAsync(await shared.OnAsync("sqlite"));
        var editor = await olga.GetAsync("/new-policy?from=deploy");

        var review = await olga.SubmitAsync(
            editor, "/new-policy", ("approvers-0", "group:release"), ("validFor", "4"), ("validForUnit", "days"), ("action", "review"));
        (await olga.SubmitAsync(review, "/new-policy", ("action", "save"))).Status.ShouldBe(303);

        var policy = (await olga.GetAsync("/api/policies/production-deploy")).Json;
        policy.GetProperty("validForMs").GetInt64().ShouldBe(96 * Hour);
        policy.GetProperty("environment").GetString().ShouldBe("production");
    }

    private async Task JoinAsync(LocalSite site)
    {
        olga = await site.JoinAsync(Unique.Email("olga"), ["operator", "requester"]);
        ann = await site.JoinAsync(annName);
    }

    private async Task<string> AskAsync(object body) =>
        "/approvals/" + (await olga.CallAsync(HttpMethod.Post, "/api/approvals", body)).Json.GetProperty("id").GetString();

    private async Task<string> ApproveAsync(string request)
    {
        (await ann.CallAsync(HttpMethod.Post, $"/api{request}/approve", new { })).Status.ShouldBe(200);
        return request;
    }
}
