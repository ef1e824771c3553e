using System.Net;
using Approvals.Application.Deliveries;
using Approvals.Application.Health;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Http.Cluster;
using Approvals.Web.Cluster;

namespace Approvals.Host.Tests.Layout;

/// <summary>What the pages for operators begin with.</summary>
[Collection(WithBrowserTestHost.Name)]
public sealed class OperatorPageTests(SharedBrowserTestHost shared)
{
    private static readonly DateTimeOffset Now = new(2027, 1, 31, 9, 30, 0, TimeSpan.Zero);

    private static readonly NodeView Up = new()
    {
        Id = "vm-1",
        Address = "http://10.0.0.1",
        State = "up",
        Version = "1.0",
        StartedAt = Now,
        HeartbeatAgeMs = 200,
        ClockOffsetMs = 3,
        Shards = [.. Enumerable.Range(0, 30).Select(shard => (short)shard)],
        Armed = 0,
        Active = 0,
        Reachable = true,
    };

    private readonly BrowserTestHost site = shared.Site;

    [Fact]
    public async Task Statistics_begin_with_what_waits_and_for_whom()
    {
        using var ria = await site.SignedInAsync("ria-waits@company.com");
        using var aud = await site.SignedInAsync("aud-waits@company.com", "auditor");
        (await ria.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Waits for kay", approvers = new[] { "user:kay-waits@company.com" } })).Status.ShouldBe(201);
        var page = WebUtility.HtmlDecode((await aud.GetAsync("/statistics")).Text);
        page.ShouldContain("for a decision");
        page.IndexOf("Waiting for<", StringComparison.Ordinal).ShouldBeInRange(1, page.IndexOf("Median time", StringComparison.Ordinal));
    }

    [Fact]
    public void Cluster_without_trouble_is_one_sentence() =>
        ModelOf(Up).ShouldSatisfyAllConditions(model => model.Troubles.ShouldBeEmpty(), model => model.Summary.ShouldBe("Healthy: 1 node is up and nothing is overdue."));

    [Fact]
    public void Cluster_is_healthy_only_if_every_check_has_passed()
    {
        With(CheckStatus.Ok).Summary.ShouldStartWith("Healthy");
        With(CheckStatus.Pending).Summary.ShouldBe("No problems found so far. 1 health check has not run yet.");
        With(CheckStatus.Warning).Warnings.ShouldBe(["Keys: lost"]);
        With(CheckStatus.Failing).Troubles.ShouldBe(["Keys: lost"]);

        static ClusterModel With(CheckStatus status)
        {
            var report = new CheckReport { Code = "keys", Title = "Keys", Status = status, Text = "lost", Remedy = null, CheckedAt = null };
            var model = ModelOf(Up);
            return model with { View = model.View with { Checks = [report] } };
        }
    }

    [Fact]
    public void Cluster_names_each_trouble()
    {
        ModelOf(Up with { ClockOffsetMs = -4_000 }).Troubles.ShouldBe(["The clock on node vm-1 is off by -4000 ms."]);
        ModelOf(Up with { Reachable = false }).Troubles.ShouldBe(["Node vm-1 is up but unreachable from this node."]);
        ModelOf(Up with { Shards = [0] }).Troubles.ShouldHaveSingleItem().ShouldStartWith("29 shards have no node.");
        ModelOf(Up, overdue: 2_000).Troubles.ShouldBe(["2,000 timers are overdue."]);
        ModelOf(Up, channels: new ChannelStatus("email", FailingDestinations: 2)).Troubles.ShouldBe(["Email cannot reach 2 destinations."]);
    }

    [Fact]
    public async Task Operators_and_auditors_find_people_keys_and_the_log_in_the_navigation_and_others_do_not()
    {
        using var root = await site.SignedInAsync("root-nav@company.com", "operator");
        using var amy = await site.SignedInAsync("amy-nav@company.com", "approver, auditor");
        using var abe = await site.SignedInAsync("abe-nav@company.com", "approver");
        foreach (var place in new[] { "href=\"/people\"", "href=\"/keys\"", "href=\"/audit\"" })
        {
            (await root.GetAsync("/notifications")).Text.ShouldContain(place);
            (await amy.GetAsync("/notifications")).Text.ShouldContain(place);
            (await abe.GetAsync("/notifications")).Text.ShouldNotContain(place);
        }
    }

    [Fact]
    public async Task One_field_names_the_person_for_all_three_actions()
    {
        using var root = await site.SignedInAsync("root-people@company.com", "operator");
        var token = await root.FormTokenAsync("/people/data");
        var exported = await SendAsync("/people/export", "zed-people@company.com");
        (exported.Status, exported.Header("Location")).ShouldBe((303, "/api/people/zed-people%40company.com/export"));
        var signedOut = WebUtility.HtmlDecode((await SendAsync("/people/sign-out", "zed-people@company.com")).Text);
        signedOut.ShouldContain("has been signed out. This takes effect on all nodes within seconds.");
        signedOut.ShouldContain("No one with this name has signed in.");
        (await SendAsync("/people/erase", "zed-people@company.com")).Text.ShouldContain("Erase permanently");
        foreach (var action in new[] { "export", "sign-out", "erase" })
        {
            var refused = await SendAsync("/people/" + action, "");
            (refused.Status, refused.Text.Contains("id=\"person-error\" role=\"alert\"", StringComparison.Ordinal)).ShouldBe((422, true), action);
        }

        Task<BrowserResponse> SendAsync(string path, string name) => root.PostFormAsync(path, [token, ("name", name)], ("Sec-Fetch-Site", "same-origin"));
    }

    private static ClusterModel ModelOf(NodeView node, long overdue = 0, params ChannelStatus[] channels) =>
        new(new ClusterView
        {
            Nodes = [node],
            Pending = 11,
            Overdue = overdue,
            Backlog = 0,
            JournalLagMs = 0,
            IsExact = true,
            Self = node.Id,
            Channels = channels,
            Checks = [],
        }, MayDrain: true, Leaving: null)
        { Now = Now };
}
