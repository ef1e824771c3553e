using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.GitHub;

/// <summary>A delayed, retried or repeated delivery never lets a deployment use a revoked or expired approval.</summary>
[Collection(WithGitHubSite.Name)]
[Trait("Tier", "CI")]
public sealed class LapsedApprovalTests(GitHubSite site) : DeploymentScenario(site)
{
    [Fact]
    public async Task Run_needs_a_new_approval_after_a_revocation_during_an_outage()
    {
        var run = GitHub.Run(repository, commit);
        await GitHub.RequestAsync(Service, run);
        var revoked = await OnlyAsync();

        await ApproveAndRevokeDuringOutageAsync(revoked);

        var second = await OnlyAsync();
        second.Id.ShouldNotBe(revoked.Id);
        run.Answers.ShouldBeEmpty();
    }

    [Fact]
    public async Task Run_needs_a_new_approval_if_the_first_expires_before_its_delivery()
    {
        await PutPolicyAsync(
            "github-brief", """{"requesters":["service:github/brief/*"],"approvers":["user:bob@company.com"],"validForMs":1}""");
        var run = GitHub.Run(repository, commit);
        await GitHub.RequestAsync(Service, run, "brief");
        var expired = await OnlyAsync();
        GitHub.Down[repository] = true;

        (await expired.Approve(Bob)).Expect(200);
        await Eventually.Async(async () => (await expired.Get(Root, "/gate")).Status == 410, because: "the approval did not expire");
        GitHub.Down.TryRemove(repository, out _);

        var second = await OnlyAsync();
        second.Id.ShouldNotBe(expired.Id);
        run.Answers.ShouldBeEmpty();
    }

    [Fact]
    public async Task Later_run_of_the_commit_cannot_share_a_revoked_approval()
    {
        var first = GitHub.Run(repository, commit);
        await GitHub.RequestAsync(Service, first);
        var revoked = await OnlyAsync();
        (await revoked.Approve(Bob)).Expect(200);
        await AnsweredAsync(first, "approved");
        await RevokeAsync(revoked);

        var later = GitHub.Run(repository, commit);
        (await GitHub.RequestAsync(Service, later))!.Expect(202);

        (await OnlyAsync()).Id.ShouldNotBe(revoked.Id);
        later.Answers.ShouldBeEmpty();
    }

    [Fact]
    public async Task Workflow_is_not_started_after_a_revocation_during_an_outage()
    {
        var deployment = await GitHub.DeployAsync(Service, GitHub.Run(repository, commit), "deploy.yml");

        await ApproveAndRevokeDuringOutageAsync(await OnlyAsync());

        await Eventually.Async(() => GitHub.States[deployment].Count > 0);
        GitHub.States[deployment][0]["state"]!.ToString().ShouldBe("failure");
        GitHub.Started.ShouldNotContain(start => start.Repository == repository);
    }

    [Fact]
    public async Task Run_needs_a_new_approval_after_a_revocation_while_GitHub_is_slow()
    {
        var run = GitHub.Run(repository, commit);
        await GitHub.RequestAsync(Service, run);
        var revoked = await OnlyAsync();
        GitHub.BeforeNextResponse[repository] = () => RevokeAsync(revoked);

        (await revoked.Approve(Bob)).Expect(200);

        (await OnlyAsync()).Id.ShouldNotBe(revoked.Id);
        run.Answers.ShouldBeEmpty();
    }

    [Fact]
    public async Task Run_under_an_earlier_policy_version_is_rejected_after_a_revocation_while_GitHub_is_slow()
    {
        const string terms = """ "requesters":["service:github/changed/*"],"approvers":["user:bob@company.com"] """;
        await PutPolicyAsync("github-changed", $$"""{{{terms}}}""");
        var run = GitHub.Run(repository, commit);
        await GitHub.RequestAsync(Service, run, "changed");
        var approval = await OnlyAsync();
        await PutPolicyAsync("github-changed", $$"""{{{terms}},"validForMs":3600000}""");
        GitHub.BeforeNextResponse[repository] = () => RevokeAsync(approval);

        (await approval.Approve(Bob)).Expect(200);

        await Eventually.Async(() => !run.Answers.IsEmpty);
        run.Answers.ShouldBe(["rejected"]);
    }

    [Fact]
    public async Task Workflow_is_not_started_after_a_revocation_while_GitHub_is_slow()
    {
        var deployment = await GitHub.DeployAsync(Service, GitHub.Run(repository, commit), "deploy.yml");
        var approval = await OnlyAsync();
        GitHub.BeforeNextResponse[repository] = () => RevokeAsync(approval);

        (await approval.Approve(Bob)).Expect(200);

        await Eventually.Async(() => GitHub.States[deployment].Count > 0);
        GitHub.States[deployment][0]["state"]!.ToString().ShouldBe("failure");
        GitHub.Started.ShouldNotContain(start => start.Repository == repository);
    }

    private static async Task RevokeAsync(Approval approval) =>
        (await approval.Post(Bob, "/revoke", new { reason = "Wrong build." })).Expect(200);

    private async Task ApproveAndRevokeDuringOutageAsync(Approval approval)
    {
        GitHub.Down[repository] = true;
        (await approval.Approve(Bob)).Expect(200);
        await Eventually.Async(async () => await AttemptsAsync(approval) > 0, because: "the delivery was not attempted");
        await RevokeAsync(approval);
        // An attempt that began before the revocation must fail too.
        var attempts = await AttemptsAsync(approval);
        await Eventually.Async(async () => await AttemptsAsync(approval) > attempts, because: "the delivery was not retried");
        GitHub.Down.TryRemove(repository, out _);
    }

    private async Task<int> AttemptsAsync(Approval approval) =>
        (await DeliveriesAsync(approval)).Select(delivery => delivery.GetProperty("attempts").GetInt32()).FirstOrDefault();
}
