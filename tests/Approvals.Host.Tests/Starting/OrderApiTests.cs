using Approvals.Actors.Changes;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Starting;

/// <summary>The two requesters use different nodes, so that an answer from an outdated group fails a test.</summary>
[Collection(WithTokenIssuingNodes.Name)]
[Trait("Tier", "CI")]
public sealed class OrderApiTests(TokenIssuingNodes nodes) : IAsyncLifetime
{
    private static readonly User Root = User.Of("root@company.com", ["operator"]);
    private static readonly User Ann = User.Approver("ann@company.com");
    private static readonly string[] Approvers = ["user:ann@company.com"];
    private static readonly string[] Audiences = ["vault"];
    private static readonly object Because = new { reason = "Because" };

    private readonly string policy = Guid.NewGuid().ToString("N");

    private User Ci => User.Of($"ci-{policy}@company.com", ["requester"]);

    private User Dev => User.Of($"dev-{policy}@company.com", ["requester"]);

    public Task InitializeAsync() => PutPolicyAsync(shareConcurrency: true);

    public Task DisposeAsync() => Task.CompletedTask;

    [Theory]
    [InlineData("result")]
    [InlineData("release")]
    public async Task Newer_run_waits_until_the_running_one_has_ended(string end)
    {
        var (first, second) = (await ApprovedAsync(Ci), await ApprovedAsync(Dev));
        (await StartAsync(first)).Expect(200);
        (await nodes.Two.PostAsync(Ann, first.Path("revoke"), Because)).Expect(200);
        var refused = await StartAsync(second);
        refused.ExpectProblem(408, "in-progress");
        (refused.String("running"), refused.RetryAfter).ShouldBe((first.Id, TimeSpan.FromSeconds(1)));
        refused.String("detail").ShouldContain($"approvals release {second.Id} --running {first.Id}");
        (await GetAsync(second)).String("running").ShouldBe(first.Id);
        var waiting = StartAsync(second, "start?wait=60");
        await Eventually.Async(() => nodes.Two.Services.GetRequiredService<ChangeFeed>().SubscribedIds.Contains(Guid.Parse(first.Id)));

        (await (end == "result" ? ReportAsync(first) : ReleaseAsync(Ann, second, first))).Expect(200);

        (await waiting).Expect(200);
        (await GetAsync(second, "audit")).Text.Contains("run-released", StringComparison.Ordinal).ShouldBe(end == "release");
        (await GetAsync(second, "receipt")).Expect(200);
    }

    [Theory]
    [InlineData("start")]
    [InlineData("collect")]
    [InlineData("redeem")]
    public async Task Older_approval_opens_nothing_after_a_newer_one_was_used(string use)
    {
        var (old, hotfix) = (await ApprovedAsync(Ci), await ApprovedAsync(Dev));
        var tag = (await GetAsync(old)).Json.GetProperty("version").GetInt32();

        (await (use == "redeem" ? RedeemAsync(hotfix) : StartAsync(hotfix, use))).Expect(200);

        var read = (await nodes.One.SendAsync(Ci, HttpMethod.Get, old.Path(""), null, ("If-None-Match", $"\"{tag}\""))).Expect(200);
        (read.String("effectiveStatus"), read.String("supersededBy")).ShouldBe(("revoked", hotfix.Id));
        (await StartAsync(old, "start?wait=60")).ExpectProblem(409, "superseded");
        (await StartAsync(old, "collect")).ExpectProblem(409, "superseded");
        (await RedeemAsync(old)).ExpectProblem(409, "superseded");
        (await GetAsync(old, "gate")).ExpectProblem(410, "expired");
        (await GetAsync(old, "decision")).ExpectProblem(410, "expired");
        (await CreateAsync(Ci, old.Key)).ExpectProblem(409, "revoked");
    }

    [Fact]
    public async Task Build_that_a_freeze_held_does_not_undo_an_exempted_hotfix()
    {
        var freeze = await nodes.One.PostAsync(Root, "/api/freezes", new { reason = "Incident", policies = new[] { policy } });
        var (build, hotfix) = (await ApprovedAsync(Ci), await ApprovedAsync(Dev));
        var other = await ApprovedAsync(Dev, "staging");
        var gate = GetAsync(build, "gate?wait=60");
        var olderThan = $"/api/freezes/{freeze.String("id")}/releases?olderThan=";
        (await nodes.One.GetAsync(Root, olderThan + hotfix.Id)).Expect(200).Text.ShouldNotContain(build.Id);
        (await nodes.One.GetAsync(Root, olderThan + other.Id)).Expect(200).Text.ShouldContain(build.Id);
        (await nodes.Two.PostAsync(Root, hotfix.Path("exempt"), Because)).Expect(200);
        (await StartAsync(hotfix)).Expect(200);
        (await StartAsync(build, "start?wait=60")).ExpectProblem(409, "superseded");

        (await nodes.Two.SendAsync(Root, HttpMethod.Delete, "/api/freezes/" + freeze.String("id"))).Expect(204);

        (await gate).ExpectProblem(410, "expired");
    }

    [Fact]
    public async Task Approver_and_waiting_gate_learn_that_a_pending_request_is_superseded()
    {
        var old = await AskAsync(Ci);
        var gate = GetAsync(old, "gate?wait=60");
        (await StartAsync(await ApprovedAsync(Dev))).Expect(200);

        var warning = await nodes.One.GetAsync(Ann, old.Path("vote-warning"));
        warning.Text.ShouldContain("A newer request in this concurrency group has started");
        (await nodes.One.PostAsync(Ann, old.Path("approve"))).Expect(200).String("effectiveStatus").ShouldBe("revoked");

        (await gate).ExpectProblem(410, "expired");
    }

    [Fact]
    public async Task Started_run_cannot_continue_after_a_newer_one_but_reads_do_not_change()
    {
        var (first, second) = (await ApprovedAsync(Ci), await ApprovedAsync(Dev));
        (await StartAsync(first)).Expect(200);

        (await StartAsync(second, "collect")).Expect(200);

        (await StartAsync(first)).ExpectProblem(409, "superseded");
        (await GetAsync(first, "gate")).Expect(200).String("effectiveStatus").ShouldBe("approved");
    }

    [Fact]
    public async Task Repeated_start_holds_the_group_until_the_next_report_even_if_that_is_refused()
    {
        var (first, second) = (await ApprovedAsync(Ci), await ApprovedAsync(Dev));
        (await StartAsync(first)).Expect(200);
        (await ReportAsync(first)).Expect(200);
        (await StartAsync(first)).Expect(200);
        (await StartAsync(second)).ExpectProblem(408, "in-progress");

        (await ReportAsync(first, "failed")).ExpectProblem(409, "already-reported");

        (await StartAsync(second)).Expect(200);
    }

    [Fact]
    public async Task Requests_of_one_run_start_in_any_order_and_are_released_together()
    {
        var (first, second, other) = (await ApprovedAsync(Ci), await ApprovedAsync(Ci), await ApprovedAsync(Dev));
        foreach (var request in new[] { second, first, second })
            (await StartAsync(request, key: "one-run")).Expect(200);
        (await StartAsync(other, key: "one-run")).ExpectProblem(408, "in-progress");

        (await ReleaseAsync(Dev, other, first)).Expect(200);

        (await StartAsync(other)).Expect(200);
    }

    [Fact]
    public async Task Run_is_released_through_its_own_request_by_those_who_may_revoke_it()
    {
        var (dead, next, pending) = (await ApprovedAsync(Ci), await ApprovedAsync(Dev), await AskAsync(Dev));
        (await StartAsync(dead)).Expect(200);
        (await nodes.Two.PostAsync(Ann, dead.Path("revoke"), Because)).Expect(200);
        (await ReleaseAsync(User.Of("audrey@company.com", ["auditor"]), dead, dead)).ExpectProblem(403, "forbidden");
        (await ReleaseAsync(Dev, dead, dead)).ExpectProblem(404, "not-found");
        (await ReleaseAsync(Dev, pending, pending)).ExpectProblem(409, "not-decided");
        (await ReleaseAsync(Dev, next, next)).Expect(200).String("running").ShouldBe(dead.Id);
        var waiting = StartAsync(next, "start?wait=60");
        await Eventually.Async(() => nodes.Two.Services.GetRequiredService<ChangeFeed>().SubscribedIds.Contains(Guid.Parse(dead.Id)));

        (await ReleaseAsync(Ann, dead, dead)).Expect(200);

        (await waiting).Expect(200);
        (await ReleaseAsync(Ann, dead, dead)).Expect(200);
        var events = (await GetAsync(dead, "audit")).Json.GetProperty("items").EnumerateArray();
        events.Count(entry => entry.GetProperty("type").GetString() == "run-released").ShouldBe(1);
    }

    [Fact]
    public async Task Release_needs_the_right_to_revoke_and_frees_only_the_named_run()
    {
        var (running, waiting, pending) = (await ApprovedAsync(Ci), await ApprovedAsync(Dev), await AskAsync(Dev));
        (await StartAsync(running)).Expect(200);

        (await ReleaseAsync(User.Of("audrey@company.com", ["auditor"]), waiting, running)).ExpectProblem(403, "forbidden");
        (await ReleaseAsync(Ci, waiting, running)).ExpectProblem(404, "not-found");
        (await ReleaseAsync(Dev, pending, running)).ExpectProblem(409, "not-decided");
        (await ReleaseAsync(Dev, waiting, pending)).Expect(200).String("running").ShouldBe(running.Id);
        (await nodes.Two.PostAsync(Dev, waiting.Path("release"), Because)).ExpectProblem(400, "invalid-request");

        (await StartAsync(waiting)).ExpectProblem(408, "in-progress");
    }

    [Theory]
    [InlineData(false, "production")]
    [InlineData(true, "job-0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef")]
    public async Task Requesters_of_an_earlier_policy_and_runs_with_a_job_key_stay_independent(bool isShared, string concurrency)
    {
        await PutPolicyAsync(isShared);
        var (first, second) = (await ApprovedAsync(Ci, concurrency), await ApprovedAsync(Dev, concurrency));

        (await StartAsync(second)).Expect(200);

        (await StartAsync(first)).Expect(200);
    }

    [Theory]
    [InlineData("pending")]
    [InlineData("approved")]
    [InlineData("hotfix")]
    public async Task Run_cannot_ask_again_after_a_newer_run(string kind)
    {
        var old = await AskAsync(Ci);
        (await nodes.One.PostAsync(Ci, old.Path("cancel"), Because)).Expect(200);
        var requester = kind == "hotfix" ? Dev : Ci;
        var newer = await (kind == "pending" ? AskAsync(requester) : ApprovedAsync(requester));
        if (kind == "hotfix")
            (await StartAsync(newer)).Expect(200);

        var refused = await ContinueAsync(old, "again");

        refused.ExpectProblem(409, "superseded");
        refused.String("detail").ShouldContain(newer.Id);
        (await ContinueAsync(old, old.Key)).Expect(200).String("id").ShouldBe(old.Id);
    }

    [Fact]
    public async Task Run_can_ask_again_if_no_newer_run_of_its_group_remains()
    {
        var old = await ApprovedAsync(Ci);
        (await StartAsync(old)).Expect(200);
        await AskAsync(Ci, "staging");
        (await nodes.Two.PostAsync(Ann, (await AskAsync(Ci)).Path("reject"), Because)).Expect(200);

        var created = (await ContinueAsync(old, "again")).Expect(201);

        (await ContinueAsync(old, "again")).Expect(200).String("id").ShouldBe(created.String("id"));
    }

    private Task<Reply> ContinueAsync(Asked earlier, string key) => nodes.Two.SendAsync(
        earlier.By, HttpMethod.Post, $"/api/approvals?continues={earlier.Id}", new { title = "Deploy", policy, concurrency = "production" },
        ("Idempotency-Key", key));

    private async Task PutPolicyAsync(bool shareConcurrency)
    {
        var document = new { approvers = Approvers, audiences = Audiences, shareConcurrency };
        (await nodes.One.SendAsync(Root, HttpMethod.Put, "/api/policies/" + policy, document)).Status.ShouldBeOneOf(200, 201);
    }

    private Service NodeOf(User user) => user.Name == Ci.Name ? nodes.One : nodes.Two;

    private Task<Reply> CreateAsync(User requester, string key, string concurrency = "production") => NodeOf(requester).SendAsync(
        requester, HttpMethod.Post, "/api/approvals", new { title = "Deploy", policy, concurrency }, ("Idempotency-Key", key));

    private async Task<Asked> AskAsync(User requester, string concurrency = "production")
    {
        var key = Guid.NewGuid().ToString("N");
        return new Asked((await CreateAsync(requester, key, concurrency)).Expect(201).String("id"), requester, key);
    }

    private async Task<Asked> ApprovedAsync(User requester, string concurrency = "production")
    {
        var asked = await AskAsync(requester, concurrency);
        (await nodes.Two.PostAsync(Ann, asked.Path("approve"))).Expect(200);
        return asked;
    }

    private Task<Reply> GetAsync(Asked asked, string route = "") => NodeOf(asked.By).GetAsync(asked.By, asked.Path(route));

    private Task<Reply> StartAsync(Asked asked, string route = "start", string? key = null) => NodeOf(asked.By).SendAsync(
        asked.By, HttpMethod.Post, asked.Path(route), route == "collect" ? null : new { reportsResult = true },
        ("Idempotency-Key", key ?? "run-" + asked.Id));

    private Task<Reply> RedeemAsync(Asked asked) => NodeOf(asked.By).PostAsync(asked.By, asked.Path("redeem"), new { audience = "vault" });

    private Task<Reply> ReportAsync(Asked asked, string outcome = "succeeded") =>
        NodeOf(asked.By).PostAsync(asked.By, asked.Path("result"), new { outcome });

    private Task<Reply> ReleaseAsync(User by, Asked waiting, Asked running) =>
        nodes.One.PostAsync(by, waiting.Path("release"), new { running = running.Id, reason = "It died" });

    private sealed record Asked(string Id, User By, string Key)
    {
        public string Path(string route) => $"/api/approvals/{Id}/{route}".TrimEnd('/');
    }
}
