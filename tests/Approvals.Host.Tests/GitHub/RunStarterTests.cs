namespace Approvals.Host.Tests.GitHub;

/// <summary>Users cannot approve a run that they started or re-ran.</summary>
[Trait("Tier", "CI")]
public sealed class RunStarterTests(GitHubSite site) : DeploymentScenario(site), IClassFixture<GitHubSite>
{
    [Fact]
    public async Task Neither_the_actor_nor_the_triggering_actor_can_vote_or_finds_the_request_in_their_inbox()
    {
        var run = GitHub.Run(repository, commit, starter: "ann");
        run.Starter = "bob";
        await GitHub.RequestAsync(Service, run);
        var asked = await OnlyAsync();
        (await asked.Approve(Ann)).ExpectProblem(403, "self-approval");
        (await asked.Approve(Bob)).ExpectProblem(403, "self-approval");
        (await Service.GetAsync(Ann, "/")).Expect(200).Text.ShouldNotContain(asked.Id);
        (await Service.GetAsync(Dana, "/")).Expect(200).Text.ShouldContain(asked.Id);
        (await asked.Approve(Dana)).Expect(200);
        await AnsweredAsync(run, "approved");
    }

    [Fact]
    public async Task Approval_by_the_actor_is_not_reused_when_someone_else_re_runs_their_run()
    {
        var (ofAnn, ofBob) = (GitHub.Run(repository, commit, starter: "ann"), GitHub.Run(repository, commit, starter: "bob"));
        await GitHub.RequestAsync(Service, ofAnn);
        (await (await OnlyAsync()).Approve(Bob)).Expect(200);
        await AnsweredAsync(ofAnn, "approved");
        ofBob.Starter = "carl";
        (await GitHub.RequestAsync(Service, ofBob))!.Expect(202);
        ofBob.Answers.ShouldBeEmpty();
        (await (await OnlyAsync()).Approve(Bob)).ExpectProblem(403, "self-approval");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Allowance_of_the_actor_does_not_cover_their_run_when_someone_else_re_runs_it(bool isWaiting)
    {
        await PutPolicyAsync("github-rerun", """{"requesters":["service:github/rerun/*"],"approvers":["user:bob@company.com","user:dana@company.com"],"allowance":{"sameAs":["/branch"],"uses":5,"forMs":600000}}""");
        await GitHub.RequestAsync(Service, GitHub.Run(repository, "1" + commit), "rerun");
        var granting = await OnlyAsync();
        var run = GitHub.Run(repository, commit, starter: "bob");
        run.Starter = "carl";
        if (isWaiting)
            (await GitHub.RequestAsync(Service, run, "rerun"))!.Expect(202);
        (await granting.Approve(Bob, new { allowance = new { uses = 5, forMs = 600_000 } })).Expect(200);
        (await GitHub.RequestAsync(Service, run, "rerun"))!.Expect(202);
        (await PendingAsync()).ShouldHaveSingleItem();
    }

    [Fact]
    public async Task Table_of_logins_names_the_initiator_in_any_letter_case()
    {
        await GitHub.RequestAsync(Service, GitHub.Run(repository, commit, starter: "octo-dana"));
        (await (await OnlyAsync()).Approve(Dana)).ExpectProblem(403, "self-approval");
    }

    [Fact]
    public async Task Author_of_a_pull_request_cannot_approve_the_deployment_of_its_merge_commit()
    {
        var run = GitHub.Run(repository, commit, starter: "ann");
        run.Event = "pull_request";
        await GitHub.DeployAsync(Service, run, "deploy.yml", commit: "f" + commit);
        var asked = await OnlyAsync();
        (await asked.Approve(Ann)).ExpectProblem(403, "self-approval");
        var shown = (await asked.Get(Bob)).Json;
        shown.GetProperty("context").GetProperty("sha").GetString().ShouldBe("f" + commit);
        shown.GetProperty("highlights").EnumerateArray().Select(fact => fact.GetProperty("label").GetString()).ShouldBe(["Workflow", "Commit", "Started by"]);
    }
}
