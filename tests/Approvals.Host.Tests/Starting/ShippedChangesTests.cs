using System.Text.Json;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Starting;

/// <summary>The server chooses the comparison to show. The CLI's tests check the comparisons themselves against Git.</summary>
[Collection(WithTokenIssuingNodes.Name)]
[Trait("Tier", "CI")]
public sealed class ShippedChangesTests(TokenIssuingNodes nodes)
{
    private static readonly User Root = User.Of("root@company.com", ["operator"]);
    private static readonly User Ci = User.Of("ci@company.com", ["requester"]);
    private static readonly User Ann = User.Approver("ann@company.com");
    private static readonly string[] Approvers = ["user:ann@company.com"];
    private static readonly object Always = new { path = "/build", op = "eq", value = 1 };
    private static readonly object NoCommits = new { count = 0, countInPaths = 0 };

    private readonly string concurrency = Guid.NewGuid().ToString("N");

    [Fact]
    public async Task Baseline_lists_the_live_run_then_later_runs_then_waiting_requests()
    {
        (await BaselineAsync()).ShouldBeEmpty();
        await DeployAsync(Sources.Compared(1));
        await DeployAsync(Sources.Compared(2, 1));
        await DeployAsync(Sources.Compared(3, 2), "failed");
        await DeployAsync(Sources.Compared(3, 2), "failed");
        await AskAsync(Sources.Compared(4, 2, 3));

        (await BaselineAsync()).ShouldBe([Sources.IdOf(2), Sources.IdOf(3), Sources.IdOf(4)]);
        (await BaselineAsync("&workflowId=other")).ShouldBeEmpty();
        (await nodes.Two.GetAsync(Ann, "/api/baseline?concurrency=" + concurrency)).Expect(403);
        (await nodes.Two.GetAsync(Ci, $"/api/baseline?concurrency={concurrency}&policy=unknown")).Expect(403);
    }

    [Fact]
    public async Task Commits_of_a_failed_run_are_listed_again()
    {
        await DeployAsync(Sources.Compared(1));
        await DeployAsync(Sources.Compared(4, 1), "failed");

        var retry = await ChangesAsync(await AskAsync(Sources.Compared(4, 1)));
        var next = await ChangesAsync(await AskAsync(Sources.Compared(5, 1, 4)));

        retry.Summary.ShouldStartWith("Adds 3 commits to c1c1c1c, which went live on ");
        next.Commits.Select(commit => commit.Subject).ShouldBe(["Change 5", "Change 4", "Change 3", "Change 2"]);
        next.Notes.ShouldHaveSingleItem().ShouldStartWith("A run of commit c4c4c4c failed");
        next.Warning.ShouldBeNull();
    }

    [Fact]
    public async Task Live_run_is_found_behind_many_failures_even_if_it_is_erased()
    {
        await DeployAsync(Sources.Compared(1));
        var live = await DeployAsync(Sources.Compared(2, 1));
        for (var failure = 0; failure < 9; failure++)
            await DeployAsync(Sources.Compared(3, 2), "failed");
        (await BaselineAsync())[0].ShouldBe(Sources.IdOf(2));

        (await nodes.One.PostAsync(Root, $"/api/approvals/{live}/erase", new { reason = "Asked to." })).Expect(200);

        var changes = await ChangesAsync(await AskAsync(Sources.Compared(3, 1, 2)));
        changes.Summary.ShouldBe("The changes are unknown, because the live run named no commit or was erased.");
    }

    [Fact]
    public async Task Run_is_live_without_a_promised_result_but_not_after_a_release()
    {
        await StartAsync(await ApprovedAsync(Sources.Compared(1)), reportsResult: false);
        var died = await ApprovedAsync(Sources.Compared(2, 1));
        await StartAsync(died);
        var next = await AskAsync(Sources.Compared(3, 1, 2));
        (await ChangesAsync(next)).Notes.ShouldHaveSingleItem().ShouldEndWith("has not reported a result.");

        (await nodes.One.PostAsync(Root, $"/api/approvals/{died}/release", new { running = died, reason = "It died" })).Expect(200);

        var changes = await ChangesAsync(next);
        changes.Summary.ShouldStartWith("Adds 2 commits to c1c1c1c, whose run started on ");
        changes.Summary.ShouldEndWith(" and reported no result. Commit c1c1c1c may not be deployed.");
        changes.Notes.ShouldHaveSingleItem().ShouldEndWith("was released without a result.");
    }

    [Fact]
    public async Task Started_request_keeps_what_it_showed_and_is_found_by_its_commits()
    {
        var first = await DeployAsync(Sources.Compared(1));
        var second = await ApprovedAsync(Sources.Compared(4, 1));
        var before = await ChangesAsync(second);
        await FinishAsync(second, "succeeded");
        await DeployAsync(Sources.Compared(5, 4));
        (await nodes.One.PostAsync(Root, $"/api/approvals/{first}/erase", new { reason = "Retention" })).Expect(200);

        var after = await ChangesAsync(second);

        after.Summary.ShouldBe(before.Summary);
        after.Commits.Length.ShouldBe(3);
        var found = await ListAsync("history", $"{concurrency} {Sources.IdOf(3)[..7]}");
        found.ShouldHaveSingleItem().GetProperty("id").GetString().ShouldBe(second);
    }

    [Fact]
    public async Task Hotfix_says_which_live_commits_it_lacks()
    {
        await DeployAsync(Sources.Compared(150));
        int[] lacking = [.. Enumerable.Range(2, 149).Reverse()];

        var hotfix = await AskAsync(Sources.Of(200, "hotfix", Sources.Comparison(150, [200], lacking)));
        var changes = await ChangesAsync(hotfix);

        changes.Summary.ShouldMatch("^Does not contain 149 commits of 5656565, which went live on .*, and adds 1 commit.$");
        changes.Warning.ShouldBe("This request does not contain 149 live commits.");
        changes.Removed.Length.ShouldBe(100);
        (await ListAsync("pending", concurrency))[0].GetProperty("changeMark").GetString().ShouldBe("lacks-live-commits");
        var read = (await nodes.Two.GetAsync(Ann, $"/api/approvals/{hotfix}")).Expect(200).Json;
        read.GetProperty("changeMark").GetString().ShouldBe("lacks-live-commits");
    }

    [Theory]
    [InlineData("same", "The committed files are unchanged from c1c1c1c")]
    [InlineData("ahead", "The files differ from c1c1c1c")]
    [InlineData("diverged", "The files differ from c1c1c1c")]
    public async Task Only_equal_trees_are_called_unchanged(string relation, string expected)
    {
        await DeployAsync(Sources.Compared(1));

        var changes = await ChangesAsync(await AskAsync(Sources.Of(2, "main", Sources.Comparison(1, [], [], relation))));

        changes.Summary.ShouldStartWith(expected);
        changes.Warning.ShouldBeNull();
    }

    [Fact]
    public async Task Unknown_changes_have_a_reason_and_list_only_what_is_proven()
    {
        await DeployAsync(Sources.At(5, depth: 1));

        var listed = await ChangesAsync(await AskAsync(Sources.At(7)));
        var older = await ChangesAsync(await AskAsync(Sources.At(2, depth: 1)));
        var missing = await ChangesAsync(await AskAsync(Sources.Compared(9)));

        listed.Summary.ShouldMatch("unknown. The request adds 2 first-parent commits.*a clone with the full history.*--unshallow");
        listed.Commits.Length.ShouldBe(2);
        older.Summary.ShouldContain("This commit is 3 minutes older than the live one.");
        missing.Summary.ShouldEndWith("are unknown. The requester did not compare with that commit. Fetch it, and ask again.");
        missing.Commits.ShouldBeEmpty();
    }

    [Fact]
    public async Task Failed_rollback_is_marked_again_and_the_next_request_names_the_live_one()
    {
        await DeployAsync(Sources.Compared(3));
        await DeployAsync(Sources.Compared(1, 3), "failed");
        var rollback = await ApprovedAsync(Sources.Compared(1, 3), rollback: true);
        (await ChangesAsync(rollback)).Warning.ShouldBe("This request is a rollback. It does not contain 2 live commits.");
        await FinishAsync(rollback, "succeeded");

        var next = await ChangesAsync(await AskAsync(Sources.Compared(4, 1)));

        next.Notes.ShouldHaveSingleItem().ShouldStartWith("The live run is a rollback.");
        var history = await ListAsync("history", concurrency);
        var marks = history.Select(item => item.TryGetProperty("changeMark", out var mark) ? $"{mark}" : "");
        marks.ShouldBe(["rollback", "goes-back", ""]);
    }

    [Fact]
    public async Task Merge_leaves_a_rollback_pending_and_both_say_so()
    {
        await DeployAsync(Sources.Compared(2));
        var rollback = await AskAsync(Sources.Compared(1, 2), rollback: true);
        var merge = await AskAsync(Sources.Compared(3, 2, 1));

        await Supersessions.RepeatAsync(nodes.One.Services, merge, rollback);

        (await nodes.Two.GetAsync(Ci, "/api/approvals/" + rollback)).String("status").ShouldBe("pending");
        (await ChangesAsync(merge)).Notes.ShouldHaveSingleItem().ShouldStartWith("An earlier rollback to commit c1c1c1c");
        (await ChangesAsync(rollback)).Notes.ShouldHaveSingleItem().ShouldStartWith("A newer request for commit c3c3c3c");
    }

    [Fact]
    public async Task Request_for_the_live_commit_never_goes_back()
    {
        await DeployAsync(Sources.Compared(1));
        await AskAsync(Sources.Compared(2, 1));

        var changes = await ChangesAsync(await AskAsync(Sources.Compared(1, 2)));

        changes.Summary.ShouldStartWith("The committed files are unchanged from c1c1c1c");
        changes.Warning.ShouldBeNull();
        changes.Notes.ShouldHaveSingleItem().ShouldStartWith("An earlier request for commit c2c2c2c");
    }

    [Fact]
    public async Task Approved_hotfix_is_named_with_the_commit_that_main_lacks()
    {
        await DeployAsync(Sources.Compared(1));
        await ApprovedAsync(Sources.Of(9, "hotfix", Sources.Comparison(1, [9], [])));

        var main = await AskAsync(Sources.Of(2, "main", Sources.Comparison(1, [2], []), Sources.Comparison(9, [2], [9])));

        var content = (await nodes.Two.GetAsync(Ann, $"/api/approvals/{main}/content")).Json;
        content.GetProperty("warnings")[0].GetString()!.ShouldMatch("request for commit c9c9c9c.*1 commit of it \\(c9c9c9c Change 9\\)");
    }

    [Theory]
    [InlineData("main", false, 409)]
    [InlineData(null, false, 409)]
    [InlineData("main", true, 200)]
    [InlineData("release", false, 200)]
    public async Task Old_build_needs_a_person_a_rollback_or_another_branch(string? branch, bool rollback, int status)
    {
        var newer = await AskAsync(Sources.Compared(2), autoApprove: Always);
        await FinishAsync(newer, "succeeded");
        var old = await AskAsync(Sources.Of(1, branch, Sources.Comparison(2, [], [2])), rollback, Always);

        var started = await nodes.Two.SendAsync(Ci, HttpMethod.Post, $"/api/approvals/{old}/start", new { }, ("Idempotency-Key", old));

        started.Expect(status);
        if (status == 200)
            return;
        started.String("code").ShouldBe("superseded");
        started.String("detail").ShouldContain("--rollback");
        var read = await nodes.One.GetAsync(Ci, "/api/approvals/" + old);
        (read.String("effectiveStatus"), read.String("supersededBy")).ShouldBe(("revoked", newer));
        (await nodes.One.PostAsync(Ci, $"/api/approvals/{old}/collect", new { })).Expect(409);
        (await BaselineAsync()).ShouldBe([Sources.IdOf(2)]);
        var changes = await ChangesAsync(old);
        changes.OldBuild.ShouldBeTrue();
        changes.Warning.ShouldBe("This request goes back from commit c2c2c2c and can't start, because no person approved it. "
            + "To deploy this commit, ask again with --rollback.");
    }

    [Fact]
    public async Task Commit_in_the_paths_heads_a_request()
    {
        await DeployAsync(Sources.Compared(1));
        var added = new { count = 36, countInPaths = 1, commits = new[] { Sources.Commit(7, "Round invoices") } };
        var comparison = new { with = Sources.IdOf(1), relation = "ahead", added, removed = new { count = 0, countInPaths = 0 } };
        string[] paths = ["services/billing"];

        var id = await AskAsync(new { paths, commits = new[] { Sources.Commit(37) }, comparisons = new[] { comparison } });

        (await ChangesAsync(id)).Summary.ShouldStartWith("Adds 1 of 36 commits to c1c1c1c");
        (await ListAsync("pending", concurrency))[0].GetProperty("displayName").GetString().ShouldEndWith(": Round invoices");
    }

    [Theory]
    [InlineData(3, 36, "Adds 3 of 36 commits to", " The other 33 are outside its paths.")]
    [InlineData(1, 1, "Adds 1 commit to", "")]
    [InlineData(0, 2, "Adds 2 commits to", " No added commit is in its paths. Merge commits are not counted, and can change files there.")]
    public async Task Sentence_accounts_for_the_commits_outside_the_paths(int countInPaths, int count, string start, string end)
    {
        await DeployAsync(Sources.Compared(1));

        var changes = await ChangesAsync(await AskAsync(InPaths("ahead", new { count, countInPaths }, NoCommits)));

        changes.Summary.ShouldMatch($"^{start} c1c1c1c, which went live on [^.]+[.]{end}$");
    }

    [Fact]
    public async Task Warning_counts_the_live_commits_as_the_sentence_does()
    {
        await DeployAsync(Sources.Compared(1));

        var changes = await ChangesAsync(await AskAsync(InPaths("behind", NoCommits, new { count = 6, countInPaths = 5 }), rollback: true));

        changes.Summary.ShouldMatch("^Does not contain 5 of 6 commits of c1c1c1c.* The other one is outside its paths.$");
        changes.Warning.ShouldBe("This request is a rollback. It does not contain 5 of 6 live commits.");
    }

    [Fact]
    public async Task Files_are_not_called_unchanged_if_some_are_uncommitted()
    {
        await DeployAsync(Sources.Compared(1));
        string[] uncommitted = ["deploy.sh"];
        var checkout = new { commit = Sources.IdOf(1), uncommitted, uncommittedCount = 1, exempt = Array.Empty<string>() };
        var body = new { title = "Deploy", approvers = Approvers, context = new { checkout }, concurrency, source = Sources.Compared(1) };

        var changes = await ChangesAsync((await nodes.One.PostAsync(Ci, "/api/approvals", body)).Expect(201).String("id"));

        changes.Summary.ShouldMatch("^The committed files are unchanged from c1c1c1c.* The checkout has 1 uncommitted file.$");
    }

    [Fact]
    public async Task Summary_of_a_first_run_counts_the_uncommitted_files_of_its_source()
    {
        var commits = new[] { new { id = Sources.IdOf(1), at = "2026-01-01T00:00:00Z" } };
        var body = new { title = "Deploy", approvers = Approvers, concurrency, source = new { commits, uncommittedCount = 2 } };

        var changes = await ChangesAsync((await nodes.One.PostAsync(Ci, "/api/approvals", body)).Expect(201).String("id"));

        changes.Summary.ShouldBe("This concurrency group has no earlier run. The checkout has 2 uncommitted files.");
    }

    [Fact]
    public async Task Note_names_only_the_commits_that_are_not_live()
    {
        await DeployAsync(Sources.Compared(3));
        await ApprovedAsync(Sources.Compared(4, 3));

        var changes = await ChangesAsync(await AskAsync(Sources.Compared(1, 3, 4), rollback: true));

        changes.Notes.ShouldHaveSingleItem().ShouldEndWith(
            "but not after this request has started. Besides the live commits, this request does not contain c4c4c4c Change 4.");
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public async Task Same_action_has_already_run_only_for_the_same_commit(int commit, bool hasRun)
    {
        await DeployAsync(Sources.At(1));

        var content = await nodes.Two.GetAsync(Ann, $"/api/approvals/{await AskAsync(Sources.At(commit))}/content");

        content.Text.Contains("already ran", StringComparison.Ordinal).ShouldBe(hasRun, content.Text);
    }

    [Theory]
    [InlineData("ahead", 0, 1, "removed.count")]
    [InlineData("same", 1, 0, "added.count")]
    [InlineData("ahead", -1, 0, "added.count")]
    [InlineData("sideways", 0, 0, "relation")]
    public async Task Contradictory_comparison_is_refused_with_its_field(string relation, int added, int removed, string field)
    {
        var comparison = new { with = Sources.IdOf(1), relation, added = new { count = added }, removed = new { count = removed } };

        var refused = await nodes.One.PostAsync(Ci, "/api/approvals", new { title = "Deploy", source = Sources.Of(2, "main", comparison) });

        refused.Expect(400).Text.ShouldContain($"source.comparisons[0].{field}");
    }

    private static object InPaths(string relation, object added, object removed)
    {
        var comparison = new { with = Sources.IdOf(1), relation, added, removed };
        string[] paths = ["services/billing"];
        return new { paths, commits = new[] { Sources.Commit(37) }, comparisons = new[] { comparison } };
    }

    private async Task<string> AskAsync(object source, bool rollback = false, object? autoApprove = null)
    {
        var body = new { title = "Deploy", approvers = Approvers, context = new { build = 1 }, concurrency, source, rollback, autoApprove };
        return (await nodes.One.PostAsync(Ci, "/api/approvals", body)).Expect(201).String("id");
    }

    private async Task<string> ApprovedAsync(object source, bool rollback = false)
    {
        var id = await AskAsync(source, rollback);
        (await nodes.Two.PostAsync(Ann, $"/api/approvals/{id}/approve")).Expect(200);
        return id;
    }

    private async Task<string> DeployAsync(object source, string outcome = "succeeded")
    {
        var id = await ApprovedAsync(source);
        await FinishAsync(id, outcome);
        return id;
    }

    private async Task StartAsync(string id, bool reportsResult = true)
    {
        var body = new { reportsResult };
        (await nodes.One.SendAsync(Ci, HttpMethod.Post, $"/api/approvals/{id}/start", body, ("Idempotency-Key", id))).Expect(200);
    }

    private async Task FinishAsync(string id, string outcome)
    {
        await StartAsync(id);
        (await nodes.One.PostAsync(Ci, $"/api/approvals/{id}/result", new { outcome })).Expect(200);
    }

    private async Task<string[]> BaselineAsync(string query = "")
    {
        var baseline = (await nodes.Two.GetAsync(Ci, $"/api/baseline?concurrency={concurrency}{query}")).Expect(200);
        return baseline.Json.GetProperty("commits").Deserialize<string[]>()!;
    }

    private async Task<JsonElement[]> ListAsync(string list, string words)
    {
        var page = (await nodes.Two.GetAsync(Ann, $"/api/approvals/{list}?q={Uri.EscapeDataString(words)}")).Expect(200);
        return [.. page.Json.GetProperty("items").EnumerateArray()];
    }

    private async Task<Changes> ChangesAsync(string id)
    {
        var content = (await nodes.Two.GetAsync(Ci, $"/api/approvals/{id}/content")).Expect(200);
        return content.Json.GetProperty("changes").Deserialize<Changes>(JsonSerializerOptions.Web)!;
    }

    private sealed record Changes(string Summary, Commit[] Commits, Commit[] Removed, string[] Notes, string? Warning, bool OldBuild);

    private sealed record Commit(string Subject);
}
