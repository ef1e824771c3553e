using Approvals.Application.Timers;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Evidence;

/// <summary>One administrator sets up a team of six and its pipeline. Honest work has no exception, and each bypass has one.</summary>
[Trait("Tier", "CI")]
public sealed class HonestMonthTests : IAsyncLifetime
{
    private static readonly string Olga = Tokens.Create("olga@example.com", ["operator", "approver"], ["release"], TimeSpan.FromDays(60));

    private readonly EvidenceSite site = new();
    private readonly Dictionary<string, BrowserClient> team = new(StringComparer.Ordinal);
    private string pipeline = "";
    private TimeSpan elapsed;

    public async Task InitializeAsync()
    {
        await site.InitializeAsync();
        foreach (var name in (string[])["ann", "bob", "cleo", "dan", "eve"])
            await JoinAsync(name);
        pipeline = await site.CreateKeyAsync(Olga, "ci", "requester");
        await PutPolicyAsync("deploy", Rules(min: 2));
    }

    public async Task DisposeAsync()
    {
        foreach (var browser in team.Values)
            browser.Dispose();
        await site.DisposeAsync();
    }

    [Fact]
    public async Task Honest_month_has_no_exception_and_its_summary_states_each_relationship_once()
    {
        for (var day = 0; day < 32; day++)
        {
            if (day == 10)
                await JoinAsync("finn");
            if (day == 15)
                await PutPolicyAsync("deploy", Rules(min: 2, "Production deployments"));
            if (day == 20)
                await site.PostAsync(Olga, "/api/invitations", new { name = "gus@example.com", groups = (string[])["release"] });
            var names = team.Keys.Order(StringComparer.Ordinal).ToList();
            var id = await AskAsync();
            await VoteAsync(day == 10 ? "finn" : names[day % 4], id);
            if (day % 3 == 0)
                await site.PostAsync(Olga, $"/api/approvals/{id}/approve");
            else
                await VoteAsync("eve", id);
            await AdvanceAsync(TimeSpan.FromHours(22));
        }

        (await site.RowsAsync("history.csv")).Count.ShouldBe(32);
        (await site.RowsAsync("exceptions.csv")).Select(row => string.Join(' ', row.Values)).ShouldBeEmpty();
        var summary = await site.TextAsync("summary.html");
        summary.ShouldContain("No request has an exception.");
        summary.ShouldContain("olga@example.com created or owns a key of service:ci, which made 32 requests. This person approved 11");
        summary.Split("while the server had no email").Length.ShouldBe(2);
        summary.ShouldMatch("<td>same-person</td><td>[^<]+</td><td>0</td>");
    }

    [Fact]
    public async Task Policy_that_briefly_replaces_another_is_an_exception()
    {
        var automatic = new { requesters = (string[])["service:ci"], autoApprove = new { path = "/ok", op = "eq", value = true } };
        var parked = new { requesters = (string[])["service:none"], approvers = (string[])["group:release"], requireMinApprovers = 2 };

        await PutPolicyAsync("deploy", parked);
        await PutPolicyAsync("quick", automatic);
        var id = await site.AskAsync(pipeline, new { title = "Deploy", context = new { ok = true } });
        await site.SendAsync(Olga, HttpMethod.Delete, "/api/policies/quick");
        await PutPolicyAsync("deploy", Rules(min: 2));

        (await site.ExceptionsAsync(id, "actor")).ShouldBe(["policy-weakened | user:olga@example.com"]);
    }

    [Fact]
    public async Task Quorum_that_is_lowered_for_one_request_is_an_exception_however_late_the_vote()
    {
        await PutPolicyAsync("deploy", Rules(min: 1));
        var id = await AskAsync();
        await PutPolicyAsync("deploy", Rules(min: 2));

        await AdvanceAsync(TimeSpan.FromHours(25));
        await VoteAsync("ann", id);

        (await site.ExceptionsAsync(id, "details")).ShouldHaveSingleItem().ShouldEndWith("undone later: requireMinApprovers");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Two_new_accounts_that_meet_a_quorum_are_an_exception(bool areInvitedFirst)
    {
        var earlier = await AskAsync();
        await VoteAsync("ann", earlier);
        await VoteAsync("bob", earlier);
        await AdvanceAsync(TimeSpan.FromHours(1));
        var id = areInvitedFirst ? null : await AskAsync();
        await JoinAsync("one");
        await JoinAsync("two");
        id ??= await AskAsync();

        await VoteAsync("one", id);
        await VoteAsync("two", id);

        (await site.ExceptionsAsync(id, "voter")).ShouldBe(
        [
            // The operator who saw the links also created the requester's key.
            .. areInvitedFirst ? [] : (string[])["self-approval | user:one@example.com", "self-approval | user:two@example.com"],
            "voter-added-to-group | user:one@example.com", "voter-added-to-group | user:two@example.com",
        ]);
        (await site.ExceptionsAsync(earlier)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Two_reset_accounts_that_meet_a_quorum_are_an_exception_and_one_is_not()
    {
        await JoinAsync("ann");
        var honest = await AskAsync();
        await VoteAsync("ann", honest);
        await VoteAsync("bob", honest);
        await JoinAsync("bob");
        var id = await AskAsync();
        await VoteAsync("ann", id);
        await VoteAsync("bob", id);

        (await site.ExceptionsAsync(honest)).ShouldBeEmpty();
        (await site.ExceptionsAsync(id, "actor")).ShouldBe(["same-person | user:olga@example.com"]);
    }

    [Fact]
    public async Task Memberships_have_their_start_and_end_and_changes_have_their_author()
    {
        using var root = await site.JoinAsync(Olga, "root", ["operator"]);
        await LocalSite.SubmitAsync(root, "/groups/remove", ("group", "release"), ("name", "ann@example.com"));
        await LocalSite.SubmitAsync(root, "/people/deactivate", ("name", "bob@example.com"));
        await PutPolicyAsync("deploy", Rules(min: 3));

        var memberships = await site.RowsAsync("memberships.csv");

        memberships.ShouldAllBe(row => row["start"] != "" && row["addedBy"] == "user:olga@example.com");
        memberships.Where(row => row["end"] != "").Select(row => $"{row["member"]} {row["removedBy"]}")
            .ShouldBe(["user:ann@example.com user:root@example.com", "user:bob@example.com user:root@example.com"]);
        var change = (await site.RowsAsync("changes.csv"))[^1];
        change["change"].ShouldContain("requireMinApprovers: 2 → 3");
        (change["proposedBy"], change["approvedBy"]).ShouldBe(("user:olga@example.com", ""));
    }

    private static object Rules(int min, string? description = null) => new
    {
        description,
        requesters = (string[])["service:ci"],
        approvers = (string[])["group:release"],
        requireMinApprovers = min,
        timeoutMs = 3 * 24 * 3_600_000,
    };

    private Task<string> AskAsync() => site.AskAsync(pipeline, new { title = "Deploy" });

    private async Task JoinAsync(string name) => team[name] = await site.JoinAsync(Olga, name, ["approver"], "release");

    private async Task PutPolicyAsync(string name, object policy) =>
        await site.SendAsync(Olga, HttpMethod.Put, $"/api/policies/{name}", policy);

    private async Task VoteAsync(string name, string id)
    {
        using var browser = site.Site.Host.Visitor();
        await LocalSite.SignInAsync(browser, $"{name}@example.com", LocalSite.Password);
        var vote = await browser.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve");
        vote.Status.ShouldBe(200, vote.Text);
    }

    private async Task AdvanceAsync(TimeSpan by)
    {
        var host = site.Site.Host;
        host.AdvanceClock(elapsed += by);
        var time = host.Services.GetRequiredService<TimeProvider>();
        await Eventually.Async(() => time.GetUtcNow() > TimeProvider.System.GetUtcNow() + elapsed - TimeSpan.FromMinutes(1));
        // The node would otherwise notice the step only at its next reading of the database's clock.
        host.Services.GetRequiredService<DatabaseClock>().Observe(time.GetUtcNow(), time.GetTimestamp());
    }
}
