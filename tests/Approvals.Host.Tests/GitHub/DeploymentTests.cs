using Approvals.Channels.GitHub;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.GitHub;

/// <summary>Deployments at GitHub wait for people, whatever gets lost on the way.</summary>
[Collection(WithGitHubSite.Name)]
[Trait("Tier", "CI")]
public sealed class DeploymentTests(GitHubSite site) : DeploymentScenario(site)
{
    [Fact]
    public async Task Deployment_waits_until_people_approve_and_they_see_what_it_is()
    {
        var run = GitHub.Run(repository, commit, starter: "ann", message: "Round amounts\n\n**Not** bold, @everyone");
        (await GitHub.RequestAsync(Service, run))!.Expect(202);
        var asked = await OnlyAsync();
        var shown = (await asked.Get(Bob)).Expect(200).Json;
        shown.GetProperty("title").GetString().ShouldBe($"Deploy {repository} to production");
        shown.GetProperty("requester").GetString().ShouldBe($"service:github/production/{repository}");
        shown.GetProperty("initiator").GetString().ShouldBe("user:ann@company.com");
        shown.GetProperty("link").GetString().ShouldBe($"https://github.com/{repository}/actions/runs/{run.Id}");
        shown.GetProperty("highlights").EnumerateArray().Select(fact => fact.GetProperty("label").GetString()).ShouldBe(["Change", "Workflow", "Event", "Commit", "Pull request", "Branch", "Run", "Started by"]);
        var context = shown.GetProperty("context");
        context.GetProperty("change").GetString().ShouldBe("Round amounts\n\n**Not** bold, @everyone");
        context.GetProperty("commit").GetString().ShouldBe($"https://github.com/{repository}/commit/{commit}");
        context.GetProperty("pullRequest").GetString().ShouldBe($"https://github.com/{repository}/pull/42");
        run.Comments.ShouldBe([$"Waiting for approval: https://approvals.company.com/approvals/{asked.Id}"]);

        (await asked.Approve(Ann)).ExpectProblem(403, "self-approval");
        run.Answers.ShouldBeEmpty();
        (await asked.Approve(Bob)).Expect(200);
        await AnsweredAsync(run, "approved");
        run.Comments.Last().ShouldBe($"Approved by `bob`\nhttps://approvals.company.com/approvals/{asked.Id}");
    }

    [Fact]
    public async Task Rejection_tells_its_reason_as_it_was_written_and_a_new_attempt_asks_anew()
    {
        var run = GitHub.Run(repository, commit);
        await GitHub.RequestAsync(Service, run);
        var first = await OnlyAsync();
        (await first.Reject(Bob, "`red` @acme/all #12\n" + new string('*', 2_000))).Expect(200);
        await AnsweredAsync(run, "rejected");
        var comment = run.Comments.Last();
        comment.ShouldStartWith("Rejected by `bob`: `` `red` @acme/all #12 ***");
        comment.ShouldEndWith($"… ``\nhttps://approvals.company.com/approvals/{first.Id}");

        // A second job of the same attempt gets the same answer, and somebody who starts the run again asks again.
        (await GitHub.RequestAsync(Service, run))!.Expect(202);
        await AnsweredAsync(run, "rejected", "rejected");
        run.StartedAt = TimeProvider.System.GetUtcNow().AddSeconds(1);
        (await GitHub.RequestAsync(Service, run))!.Expect(202);
        var second = await OnlyAsync();
        second.Id.ShouldNotBe(first.Id);
        (await second.Approve(Bob)).Expect(200);
        await AnsweredAsync(run, "rejected", "rejected", "approved");
    }

    [Fact]
    public async Task Jobs_of_one_commit_share_one_approval_whenever_they_come()
    {
        var (first, second, late) = (GitHub.Run(repository, commit), GitHub.Run(repository, commit), GitHub.Run(repository, commit));
        var replies = await Task.WhenAll(GitHub.RequestAsync(Service, first), GitHub.RequestAsync(Service, second), GitHub.RequestAsync(Service, first));
        replies.ShouldAllBe(reply => reply!.Status == 202);
        var asked = await OnlyAsync();
        (await asked.Get(Bob)).Json.GetProperty("comments").GetArrayLength().ShouldBe(1, "whoever decides knows of the other run");
        var other = GitHub.Run(repository, Guid.NewGuid().ToString("N"));
        await GitHub.RequestAsync(Service, other);
        await GitHub.RequestAsync(Service, second, "staging");
        (await PendingAsync()).Count.ShouldBe(3, "another commit and another environment are other questions");

        (await asked.Approve(Bob)).Expect(200);
        await AnsweredAsync(first, "approved");
        await AnsweredAsync(second, "approved");
        (await GitHub.RequestAsync(Service, late))!.Expect(202);
        late.Answers.ShouldBe(["approved"]);
        other.Answers.ShouldBeEmpty();
        second.Waiting.Keys.ShouldBe(["staging"]);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Nobody_approves_a_run_that_they_started_themselves_by_joining_that_of_another(bool joinsBeforeTheDecision)
    {
        var (ofAnn, ofBob) = (GitHub.Run(repository, commit, starter: "ann"), GitHub.Run(repository, commit, starter: "bob"));
        await GitHub.RequestAsync(Service, ofAnn);
        var first = await OnlyAsync();
        if (joinsBeforeTheDecision)
            (await GitHub.RequestAsync(Service, ofBob))!.Expect(202);
        (await first.Approve(Bob)).Expect(200);
        await AnsweredAsync(ofAnn, "approved");
        if (!joinsBeforeTheDecision)
            (await GitHub.RequestAsync(Service, ofBob))!.Expect(202);

        var second = await OnlyAsync();
        (await second.Approve(Bob)).ExpectProblem(403, "self-approval");
        ofBob.Answers.ShouldBeEmpty();
        (await second.Approve(Ann)).Expect(200);
        await AnsweredAsync(ofBob, "approved");
        ofAnn.Answers.ShouldBe(["approved"]);
    }

    [Fact]
    public async Task Operator_does_not_let_an_own_run_go_on_by_an_override()
    {
        var (ofAnn, ofRoot) = (GitHub.Run(repository, commit, starter: "ann"), GitHub.Run(repository, commit, starter: "root"));
        await GitHub.RequestAsync(Service, ofAnn);
        await GitHub.RequestAsync(Service, ofRoot);
        (await (await OnlyAsync()).Post(Root, "/override", new { outcome = "approved", reason = "Urgent." })).Expect(200);
        await AnsweredAsync(ofAnn, "approved");
        (await (await OnlyAsync()).Get(Root)).String("initiator").ShouldBe("user:root@company.com");
        ofRoot.Answers.ShouldBeEmpty();
    }

    [Fact]
    public async Task Nobody_lets_an_own_run_go_on_by_an_allowance_for_those_of_others()
    {
        await PutPolicyAsync("github-allowed", """{"requesters":["service:github/allowed/*"],"approvers":["user:ann@company.com","user:bob@company.com"],"allowance":{"sameAs":["/branch"],"uses":5,"forMs":600000}}""");
        await GitHub.RequestAsync(Service, GitHub.Run(repository, Guid.NewGuid().ToString("N"), starter: "carl"), "allowed");
        (await (await OnlyAsync()).Approve(Bob, new { allowance = new { uses = 5, forMs = 600_000 } })).Expect(200);
        var (ofCarl, ofBob) = (GitHub.Run(repository, commit, starter: "carl"), GitHub.Run(repository, commit, starter: "bob"));
        await GitHub.RequestAsync(Service, ofCarl, "allowed");
        await AnsweredAsync(ofCarl, "approved");
        (await GitHub.RequestAsync(Service, ofBob, "allowed"))!.Expect(202);
        ofBob.Answers.ShouldBeEmpty();
        (await (await OnlyAsync()).Get(Root)).String("initiator").ShouldBe("user:bob@company.com");
    }

    [Fact]
    public async Task Approval_counts_no_more_once_a_later_question_about_the_commit_was_rejected()
    {
        var (ofCarl, ofBob) = (GitHub.Run(repository, commit, starter: "carl"), GitHub.Run(repository, commit, starter: "bob"));
        await GitHub.RequestAsync(Service, ofCarl);
        await GitHub.RequestAsync(Service, ofBob);
        (await (await OnlyAsync()).Approve(Bob)).Expect(200);
        await AnsweredAsync(ofCarl, "approved");
        (await (await OnlyAsync()).Reject(Ann)).Expect(200);
        await AnsweredAsync(ofBob, "rejected");

        (ofBob.Starter, ofBob.StartedAt) = ("carl", TimeProvider.System.GetUtcNow().AddSeconds(1));
        (await GitHub.RequestAsync(Service, ofBob))!.Expect(202);
        ofBob.Answers.ShouldBe(["rejected"]);
        (await (await OnlyAsync()).Approve(Ann)).Expect(200);
        await AnsweredAsync(ofBob, "rejected", "approved");
    }

    [Fact]
    public async Task Event_that_comes_again_asks_nobody_about_a_run_that_waits_no_more()
    {
        await PutPolicyAsync("github-brief", """{"requesters":["service:github/brief/*"],"approvers":["user:bob@company.com"],"validForMs":1}""");
        var run = GitHub.Run(repository, commit);
        await GitHub.RequestAsync(Service, run, "brief");
        var asked = await OnlyAsync();
        run.Waiting.Clear();
        (await asked.Approve(Bob)).Expect(200);
        await Eventually.Async(async () => (await asked.Get(Root, "/decision")).Status == 410, because: "the approval did not expire");
        (await GitHub.SendAsync(Service, "deployment_protection_rule", GitHub.RuleRequested(run, "brief")))!.Expect(202);
        (await PendingAsync()).ShouldBeEmpty();
    }

    [Fact]
    public async Task Run_that_somebody_starts_again_while_people_decide_is_theirs()
    {
        var run = GitHub.Run(repository, commit, starter: "ann");
        await GitHub.RequestAsync(Service, run);
        var first = await OnlyAsync();
        run.Starter = "bob";
        (await first.Approve(Bob)).Expect(200);
        var second = await OnlyAsync();
        (await second.Get(Root)).String("initiator").ShouldBe("user:bob@company.com");
        run.Answers.ShouldBeEmpty();
        (await second.Approve(Dana)).Expect(200);
        await AnsweredAsync(run, "approved");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Run_that_one_account_approved_asks_anew_when_the_other_starts_it_again(bool isDated)
    {
        var suffix = Guid.NewGuid().ToString("N")[..8];
        var (address, now) = ($"dora-{suffix}@company.com", TimeProvider.System.GetUtcNow());
        // A newer token takes the address from the account that has it, and one without a date only shows it.
        var (starter, approver) = (Account("first-" + suffix, address, now.AddSeconds(-10)), Account("second-" + suffix, address, isDated ? now.AddSeconds(20) : null));
        (await Service.GetAsync(starter, "/api/approvals/pending")).Expect(200);
        var run = GitHub.Run(repository, commit, starter: "ann");
        await GitHub.RequestAsync(Service, run);
        (await (await OnlyAsync()).Approve(approver)).Expect(200);
        await AnsweredAsync(run, "approved");

        (run.Starter, run.StartedAt) = ("first-" + suffix, TimeProvider.System.GetUtcNow().AddSeconds(1));
        (await GitHub.RequestAsync(Service, run))!.Expect(202);
        run.Answers.ShouldBe(["approved"]);
        var second = await OnlyAsync();
        (await second.Get(Root)).String("initiator").ShouldBe("user:" + starter.Name);
        (await second.Approve(Bob)).Expect(200);
        await AnsweredAsync(run, "approved", "approved");
    }

    [Fact]
    public async Task Event_that_did_not_arrive_is_fetched_and_one_that_comes_twice_asks_once()
    {
        var (lost, failed, twice) = (GitHub.Run(repository, commit), GitHub.Run(repository + "-2", commit), GitHub.Run(repository + "-3", commit));
        (await GitHub.RequestAsync(null, lost)).ShouldBeNull();
        GitHub.Down[failed.Repository] = true;
        (await GitHub.RequestAsync(Service, failed))!.ExpectProblem(503, "unavailable");
        (await OnlyAsync(lost.Repository)).ShouldNotBeNull();
        GitHub.Down.Clear();
        (await OnlyAsync(failed.Repository)).ShouldNotBeNull();

        var delivery = Guid.NewGuid();
        (await GitHub.RequestAsync(Service, twice, delivery: delivery))!.Expect(202);
        (await GitHub.RequestAsync(Service, twice, delivery: delivery))!.Expect(202);
        var asked = await OnlyAsync(twice.Repository);
        (await asked.Approve(Bob)).Expect(200);
        await AnsweredAsync(twice, "approved");
        (await GitHub.SendAsync(Service, "deployment_protection_rule", GitHub.RuleRequested(twice, "production"), delivery))!.Expect(202);
        (await PendingAsync(twice.Repository)).ShouldBeEmpty();
        twice.Answers.ShouldBe(["approved"]);
    }

    [Fact]
    public async Task Decision_arrives_after_expired_tokens_rate_limits_and_an_outage()
    {
        var run = GitHub.Run(repository, commit);
        await GitHub.RequestAsync(Service, run);
        var asked = await OnlyAsync();
        GitHub.ExpireTokens();
        GitHub.Limited[repository] = 2;
        GitHub.Down[repository] = true;
        (await asked.Approve(Bob)).Expect(200);
        await Eventually.Async(async () => (await DeliveriesAsync(asked)).Any(delivery => delivery.GetProperty("attempts").GetInt32() > 1), because: "the answer was not tried again");
        run.Answers.ShouldBeEmpty();
        GitHub.Down.TryRemove(repository, out _);
        await AnsweredAsync(run, "approved");
        GitHub.Limited[repository].ShouldBe(0);
        var delivery = (await DeliveriesAsync(asked)).ShouldHaveSingleItem();
        (delivery.GetProperty("channel").GetString(), delivery.GetProperty("recipient").GetString()).ShouldBe(("github", $"service:github/production/{repository}"));
    }

    [Fact]
    public async Task Decision_waits_while_the_app_is_not_installed()
    {
        var run = GitHub.Run(repository, commit);
        await GitHub.RequestAsync(Service, run);
        var asked = await OnlyAsync();
        // The token stays valid, as when only this repository is taken from the installation.
        GitHub.Uninstalled[repository] = true;
        (await asked.Approve(Bob)).Expect(200);
        await Eventually.Async(async () => (await DeliveriesAsync(asked)).Any(delivery => delivery.GetProperty("lastError").GetString() == $"The GitHub App is not installed for {repository}."));
        GitHub.Uninstalled.Clear();
        await AnsweredAsync(run, "approved");
    }

    [Fact]
    public async Task Decisions_and_events_arrive_after_the_app_was_installed_anew()
    {
        var (before, after) = (GitHub.Run(repository, commit), GitHub.Run(repository + "-2", commit));
        await GitHub.RequestAsync(Service, before);
        await GitHub.RequestAsync(Service, after, "staging");
        var asked = await OnlyAsync();
        GitHub.Reinstall();
        // This drops the token that both repositories share, so for the first one the service has only the id of the old installation.
        (await GitHub.RequestAsync(Service, after))!.Expect(202);
        (await PendingAsync(after.Repository)).Count.ShouldBe(2);
        (await asked.Approve(Bob)).Expect(200);
        await AnsweredAsync(before, "approved");
    }

    [Fact]
    public async Task Service_says_which_app_it_is() => (await Service.GetAsync(Ann, "/api/github/app")).Expect(200).String("slug").ShouldBe("approvals");

    [Fact]
    public async Task Request_ends_with_the_last_run_that_waits_for_it()
    {
        var (first, second) = (GitHub.Run(repository, commit), GitHub.Run(repository, commit));
        await GitHub.RequestAsync(Service, first);
        await GitHub.RequestAsync(Service, second);
        var asked = await OnlyAsync();
        (await GitHub.EndAsync(Service, first))!.Expect(202);
        (await asked.Get(Bob)).String("status").ShouldBe("pending");
        (await GitHub.EndAsync(Service, second))!.Expect(202);
        (await asked.Get(Bob)).Json.GetProperty("decision").GetProperty("reason").GetString().ShouldBe("The workflow run has ended.");

        // Nobody has decided against the commit, so its next run asks.
        var third = GitHub.Run(repository, commit);
        third.StartedAt = second.StartedAt;
        await GitHub.RequestAsync(Service, third);
        (await OnlyAsync()).Id.ShouldNotBe(asked.Id);
    }

    [Fact]
    public async Task Policy_that_names_the_deployment_most_exactly_decides_who_approves()
    {
        await PutPolicyAsync("github-all", """{"requesters":["service:github/exact/*"],"approvers":["group:release"]}""");
        await PutPolicyAsync("github-one", $$"""{"requesters":["service:github/exact/{{repository}}"],"approvers":["user:bob@company.com"],"highlights":[{"path":"/branch"}]}""");
        var (named, other) = (GitHub.Run(repository, commit), GitHub.Run(repository + "-2", commit));
        (await GitHub.RequestAsync(Service, named, "Exact"))!.Expect(202);
        (await GitHub.RequestAsync(Service, other, "Exact"))!.Expect(202);
        (await (await OnlyAsync()).Get(Root)).Json.GetProperty("policy").GetProperty("name").GetString().ShouldBe("github-one");
        (await (await OnlyAsync(other.Repository)).Get(Root)).Json.GetProperty("policy").GetProperty("name").GetString().ShouldBe("github-all");
    }

    [Fact]
    public async Task Deployment_that_the_policy_approves_by_itself_goes_on_at_once()
    {
        await PutPolicyAsync("github-auto", """{"requesters":["service:github/auto/*"],"approvers":["group:release"],"autoApprove":{"path":"/branch","op":"eq","value":"main"}}""");
        var run = GitHub.Run(repository, commit);
        (await GitHub.RequestAsync(Service, run, "auto"))!.Expect(202);
        await AnsweredAsync(run, "approved");
        run.Comments.ShouldHaveSingleItem().ShouldStartWith("Approved by an auto-approval rule\nhttps://");
    }

    [Fact]
    public async Task Approval_starts_the_workflow_of_a_deployment_once()
    {
        var build = GitHub.Run(repository, commit);
        var id = await GitHub.DeployAsync(Service, build, "deploy.yml");
        var asked = await OnlyAsync();
        (await asked.Approve(Ann)).ExpectProblem(403, "self-approval");
        GitHub.Started.ShouldNotContain(start => start.Repository == repository);
        (await asked.Approve(Bob)).Expect(200);
        await Eventually.Async(() => GitHub.States[id].Count > 0);
        var (_, workflow, body) = GitHub.Started.Where(start => start.Repository == repository).ShouldHaveSingleItem();
        workflow.ShouldBe("deploy.yml");
        body.ShouldBe($$$"""{"ref":"main","inputs":{"commit":"{{{commit}}}","environment":"production","approval":"{{{asked.Id}}}"}}""");
        GitHub.States[id][0].ToJsonString().ShouldBe($$"""{"state":"queued","description":"Approved by bob","log_url":"https://approvals.company.com/approvals/{{asked.Id}}"}""");

        // Because a retry leaves a delivery alone that is still being sent, we wait until its outcome is written.
        await Eventually.Async(async () => (await DeliveriesAsync(asked)).Single().GetProperty("status").GetString() == "sent", because: "the answer does not count as sent");

        // An operator who sends the answer again does not deploy again.
        var delivery = (await DeliveriesAsync(asked)).ShouldHaveSingleItem().GetProperty("id").GetString();
        (await Service.PostAsync(Root, $"/api/deliveries/{delivery}/retry")).Expect(200);
        await Eventually.Async(async () => (await DeliveriesAsync(asked)).Single() is var sent && sent.GetProperty("history").GetArrayLength() == 2 && sent.GetProperty("status").GetString() == "sent");
        GitHub.Started.Where(start => start.Repository == repository).ShouldHaveSingleItem();
    }

    [Fact]
    public async Task Rejected_deployment_starts_nothing_and_says_so()
    {
        var id = await GitHub.DeployAsync(Service, GitHub.Run(repository, commit), "deploy.yml");
        (await (await OnlyAsync()).Reject(Bob)).Expect(200);
        await Eventually.Async(() => GitHub.States[id].Count > 0);
        GitHub.States[id][0]["state"]!.ToString().ShouldBe("failure");
        GitHub.Started.ShouldNotContain(start => start.Repository == repository);
    }

    [Theory]
    [InlineData(null, 401)]
    [InlineData("sha256=00", 401)]
    [InlineData("right", 400)]
    public async Task Call_that_GitHub_did_not_sign_or_that_leads_elsewhere_is_refused(string? signature, int status)
    {
        var run = GitHub.Run(repository, commit);
        var sent = GitHub.RuleRequested(run, "production");
        // The token of the app would go there.
        sent["deployment_callback_url"] = $"http://127.0.0.1:1/repos/{repository}/actions/runs/{run.Id}/deployment_protection_rule";
        var body = sent.ToJsonString();
        if (signature == "right")
            signature = GitHubSignature.Of(FakeGitHub.WebhookSecret, System.Text.Encoding.UTF8.GetBytes(body));
        (await FakeGitHub.PostAsync(Service, "deployment_protection_rule", body, Guid.NewGuid(), signature)).Expect(status);
        (await PendingAsync()).ShouldBeEmpty();
    }

    /// <summary>An approver at an identity provider who has this login at GitHub, and a verified address.</summary>
    private static User Account(string login, string address, DateTimeOffset? issued)
    {
        var name = login + "@company.com";
        var claims = new Dictionary<string, object>(StringComparer.Ordinal)
        {
            ["iss"] = "https://id.example.com",
            ["sub"] = name,
            ["email"] = address,
            ["email_verified"] = true,
            ["roles"] = new[] { "approver" },
            ["exp"] = TimeProvider.System.GetUtcNow().AddHours(1).ToUnixTimeSeconds(),
        };
        if (issued is { } at)
            claims["iat"] = at.ToUnixTimeSeconds();
        return new User(name, Tokens.Of(claims));
    }
}
