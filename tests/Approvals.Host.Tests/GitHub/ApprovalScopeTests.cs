using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.GitHub;

/// <summary>An approval covers only the runs that its approvers could have known about.</summary>
[Collection(WithGitHubSite.Name)]
[Trait("Tier", "CI")]
public sealed class ApprovalScopeTests(GitHubSite site) : DeploymentScenario(site)
{
    /// <summary>An environment, and a policy name, that no other test uses.</summary>
    private readonly string environment = "e" + Guid.NewGuid().ToString("N");

    [Fact]
    public async Task Manual_run_is_shown_with_its_title_workflow_and_event_instead_of_the_commit_message()
    {
        var run = RunOf("workflow_dispatch");
        run.Title = "Deploy v1.4.0";
        await GitHub.RequestAsync(Service, run);
        var asked = await OnlyAsync();
        (await asked.Get(Bob)).Json.GetProperty("highlights").EnumerateArray().Select(fact => fact.GetProperty("label").GetString())
            .ShouldBe(["Run title", "Workflow", "Event", "Commit", "Pull request", "Branch", "Run", "Started by"]);
        var page = (await Service.GetAsync(Bob, $"/approvals/{asked.Id}")).Expect(200).Text;
        foreach (var shown in new[] { "Deploy v1.4.0", ".github/workflows/deploy.yml", "workflow_dispatch" })
            page.ShouldContain(shown);
    }

    [Theory]
    [InlineData("workflow_dispatch")]
    [InlineData("schedule")]
    [InlineData("workflow_run")]
    [InlineData("repository_dispatch")]
    [InlineData("pull_request")]
    public async Task Run_that_its_commit_does_not_determine_needs_its_own_approval_which_its_later_jobs_share(string trigger)
    {
        var (first, second) = (RunOf(trigger), RunOf(trigger));
        await ApproveAsync(first);
        await ShouldBeAskedAboutAsync(second);
        await GitHub.RequestAsync(Service, first, environment);
        first.Answers.ShouldBe(["approved", "approved"]);
    }

    [Theory]
    [InlineData("push")]
    [InlineData("release")]
    public async Task Runs_share_an_approval_only_with_the_same_event_workflow_and_ref(string trigger)
    {
        await ApproveAsync(RunOf(trigger));
        var (same, workflow, branch, other) = (RunOf(trigger), RunOf(trigger), RunOf(trigger), RunOf(trigger == "push" ? "release" : "push"));
        (workflow.Workflow, branch.Branch) = (".github/workflows/restore.yml", "hotfix");
        foreach (var run in new[] { same, workflow, branch, other })
            (await GitHub.RequestAsync(Service, run, environment))!.Expect(202);
        same.Answers.ShouldBe(["approved"]);
        workflow.Answers.Concat(branch.Answers).Concat(other.Answers).ShouldBeEmpty();
        (await PendingAsync()).Count.ShouldBe(3);
    }

    [Fact]
    public async Task Approval_is_not_reused_under_a_newer_policy_version()
    {
        await PutAsync("""{"requireMinApprovers":1}""");
        await ApproveAsync(RunOf("push"));
        await PutAsync("""{"requireMinApprovers":2}""");
        var asked = await ShouldBeAskedAboutAsync(RunOf("push"));
        (await asked.Get(Root)).Json.GetProperty("policy").GetProperty("version").GetInt32().ShouldBe(2);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Approval_is_not_reused_after_the_policy_was_deleted(bool predatesThePolicy)
    {
        if (predatesThePolicy)
            await ApproveAsync(RunOf("push"));
        await PutAsync("""{"requireMinApprovers":1}""");
        if (!predatesThePolicy)
            await ApproveAsync(RunOf("push"));
        (await Service.SendAsync(Root, HttpMethod.Delete, "/api/policies/" + environment)).Status.ShouldBeInRange(200, 204);
        var run = RunOf("push");
        await GitHub.RequestAsync(Service, run, environment);
        run.Answers.ShouldBeEmpty();

        await PutAsync("""{"requireMinApprovers":1}""");
        await ShouldBeAskedAboutAsync(run);
    }

    [Fact]
    public async Task Erased_approval_is_not_reused()
    {
        var approval = await ApproveAsync(RunOf("push"));
        (await approval.Post(Root, "/erase", new { reason = "Requested by the author." })).Expect(200);
        await ShouldBeAskedAboutAsync(RunOf("push"));
    }

    [Theory]
    [InlineData("approved")]
    [InlineData("rejected")]
    public async Task Decision_reaches_the_runs_that_were_waiting_when_the_policy_changed_but_no_later_run(string outcome)
    {
        await PutAsync("""{"requireMinApprovers":1}""");
        var (first, joined) = (RunOf("push"), RunOf("push"));
        var asked = await ShouldBeAskedAboutAsync(first);
        await GitHub.RequestAsync(Service, joined, environment);
        await PutAsync("""{"requireMinApprovers":2}""");
        (await (outcome == "approved" ? asked.Approve(Bob) : asked.Reject(Bob))).Expect(200);
        await AnsweredAsync(first, outcome);
        await AnsweredAsync(joined, outcome);
        await ShouldBeAskedAboutAsync(RunOf("push"));
    }

    [Fact]
    public async Task Allowance_covers_neither_another_workflow_nor_a_manual_run()
    {
        await PutAsync("""{"allowance":{"sameAs":["/branch"],"uses":5,"forMs":600000}}""");
        foreach (var trigger in new[] { "push", "workflow_dispatch" })
            await ApproveAsync(RunOf(trigger), new { allowance = new { uses = 5, forMs = 600_000 } });
        var (next, restore) = (GitHub.Run(repository, "1" + commit), GitHub.Run(repository, "2" + commit));
        await GitHub.RequestAsync(Service, next, environment);
        await AnsweredAsync(next, "approved");
        restore.Workflow = ".github/workflows/restore.yml";
        await GitHub.RequestAsync(Service, restore, environment);
        await GitHub.RequestAsync(Service, RunOf("workflow_dispatch"), environment);
        (await PendingAsync()).Count.ShouldBe(2);
    }

    [Fact]
    public async Task Run_joins_the_requests_of_two_environments()
    {
        var (first, joined) = (RunOf("push"), RunOf("push"));
        foreach (var (run, target) in new[] { (first, "eu"), (joined, "eu"), (first, "us"), (joined, "us") })
            (await GitHub.RequestAsync(Service, run, target))!.Expect(202);
        foreach (var pending in await PendingAsync())
            (await new Approval(Service, pending.GetProperty("id").GetString()!).Approve(Bob)).Expect(200);
        await AnsweredAsync(joined, "approved", "approved");
    }

    private FakeRun RunOf(string trigger)
    {
        var run = GitHub.Run(repository, commit);
        run.Event = trigger;
        return run;
    }

    private Task PutAsync(string terms) =>
        PutPolicyAsync(environment, $$"""{"requesters":["service:github/{{environment}}/*"],"approvers":["user:bob@company.com","user:dana@company.com"],{{terms[1..]}}""");

    private async Task<Approval> ApproveAsync(FakeRun run, object? vote = null)
    {
        var asked = await ShouldBeAskedAboutAsync(run);
        (await asked.Approve(Bob, vote)).Expect(200);
        await AnsweredAsync(run, "approved");
        return asked;
    }

    private async Task<Approval> ShouldBeAskedAboutAsync(FakeRun run)
    {
        (await GitHub.RequestAsync(Service, run, environment))!.Expect(202);
        run.Answers.ShouldBeEmpty();
        return await OnlyAsync();
    }
}
