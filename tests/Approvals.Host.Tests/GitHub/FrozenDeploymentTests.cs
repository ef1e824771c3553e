using Approvals.Channels;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.GitHub;

[Trait("Tier", "CI")]
public sealed class FrozenDeploymentTests(GitHubSite site) : DeploymentScenario(site), IClassFixture<GitHubSite>
{
    private string? freeze;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Run_during_a_freeze_gets_a_new_request_and_waits_for_a_lift_or_an_exemption(bool isExempted)
    {
        var first = GitHub.Run(repository, commit);
        await GitHub.RequestAsync(Service, first);
        (await (await OnlyAsync()).Approve(Bob)).Expect(200);
        await AnsweredAsync(first, "approved");
        await FreezeAsync();

        var later = GitHub.Run(repository, commit);
        (await GitHub.RequestAsync(Service, later))!.Expect(202);
        var held = await OnlyAsync();
        (await held.Approve(Bob)).Expect(200).Json.GetProperty("status").GetString().ShouldBe("pending");
        later.Answers.ShouldBeEmpty();

        if (isExempted)
        {
            (await held.Post(Root, "/exempt", new { reason = "Hotfix" })).Expect(200);
            await AnsweredAsync(later, "approved");
        }

        await LiftAsync();
        await AnsweredAsync(later, "approved");
    }

    [Fact]
    public async Task Run_keeps_its_approval_if_a_freeze_starts_while_GitHub_is_slow()
    {
        var run = GitHub.Run(repository, commit);
        await GitHub.RequestAsync(Service, run);

        await ApproveJustBeforeFreezeAsync(await OnlyAsync());

        run.Answers.ShouldBeEmpty();
        (await PendingAsync()).ShouldBeEmpty();
        await LiftAsync();
        await AnsweredAsync(run, "approved");
    }

    [Fact]
    public async Task Workflow_starts_only_after_a_freeze_that_started_while_GitHub_was_slow()
    {
        var deployment = await GitHub.DeployAsync(Service, GitHub.Run(repository, commit), "deploy.yml");

        await ApproveJustBeforeFreezeAsync(await OnlyAsync());

        GitHub.States[deployment].ShouldBeEmpty();
        GitHub.Started.ShouldNotContain(start => start.Repository == repository);
        await LiftAsync();
        await Eventually.Async(() => GitHub.States[deployment].Count > 0);
        GitHub.Started.Count(start => start.Repository == repository).ShouldBe(1);
    }

    private async Task ApproveJustBeforeFreezeAsync(Approval approval)
    {
        GitHub.BeforeNextResponse[repository] = FreezeAsync;
        (await approval.Approve(Bob)).Expect(200);
        await Eventually.Async(async () =>
            (await approval.Get(Root, "/notifications")).Text.Contains(SendResult.Frozen.Reason, StringComparison.Ordinal));
        (await DeliveriesAsync(approval)).ShouldHaveSingleItem().GetProperty("attempts").GetInt32().ShouldBe(0);
    }

    private async Task FreezeAsync() =>
        freeze = (await Service.PostAsync(Root, "/api/freezes", new { reason = "Outage" })).Expect(201).Json.GetProperty("id").GetString();

    private async Task LiftAsync() => (await Service.SendAsync(Root, HttpMethod.Delete, $"/api/freezes/{freeze}")).Expect(204);
}
