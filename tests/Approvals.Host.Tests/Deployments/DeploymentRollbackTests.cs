using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using static Approvals.Host.Tests.Deployments.DeploymentServers;

namespace Approvals.Host.Tests.Deployments;

/// <summary>The slips of a person who rolls back in a hurry, and what a rollback says about the commits that it removes.</summary>
public abstract class DeploymentRollbackTests(DeploymentServers servers)
{
    private readonly ServiceDeployments shop = new(servers);

    [Fact]
    public async Task Rollback_to_new_code_needs_a_person_who_is_warned_of_it()
    {
        foreach (var key in (User[])[Staging, Production])
        {
            await shop.DeployAsync(key, 1);
            await shop.DeployAsync(key, 2);
        }

        (await RefusalAsync(Staging, 3)).ShouldBe(
            $"Commit c3c3c3c has never succeeded as {shop.Service} in staging, so a person must approve a rollback to it. "
            + "Check out a commit that has worked, such as c1c1c1c, or name it with --revision.");
        var body = new { service = shop.Service, source = Sources.Compared(3, 2), rollback = true };
        var id = (await shop.SendAsync(Production, body)).Expect(201).String("id");
        (await WarningsAsync(id)).ShouldContain("It also adds 1 commit.");
    }

    [Fact]
    public async Task Automatic_rollback_returns_to_an_ancestor_or_to_a_commit_that_has_succeeded()
    {
        var hotfix = new { service = shop.Service, context = new { build = 1 }, source = Sources.Of(9, "hotfix") };
        var id = (await shop.SendAsync(Staging, hotfix)).Expect(201).String("id");
        (await shop.StartAsync(Staging, id)).Expect(200);
        (await shop.ReportAsync(Staging, id, "succeeded")).Expect(200);
        await shop.DeployAsync(Staging, 3);

        await shop.DeployAsync(Staging, 9, rollback: true);
        await shop.DeployAsync(Staging, 11);
        await shop.DeployAsync(Staging, 10, rollback: true);
    }

    [Fact]
    public async Task Second_automatic_rollback_neither_deploys_nor_suggests_the_bad_commit()
    {
        await shop.DeployAsync(Staging, 1);
        await shop.DeployAsync(Staging, 2);
        await shop.DeployAsync(Staging, 1, rollback: true);

        (await RefusalAsync(Staging, 2)).ShouldNotBeNull().ShouldContain("has itself been rolled back");
        (await RefusalAsync(Staging, 3)).ShouldNotBeNull().ShouldContain("such as c1c1c1c");
    }

    [Fact]
    public async Task Where_people_approve_an_automatic_rollback_needs_a_commit_that_has_succeeded()
    {
        await shop.DeployAsync(Staging, 1);
        var body = new { service = shop.Service, context = new { build = 2 }, source = Sources.At(3) };
        var id = await shop.ApproveAsync((await shop.SendAsync(Staging, body)).Expect(201));
        (await shop.StartAsync(Staging, id)).Expect(200);
        (await shop.ReportAsync(Staging, id, "succeeded")).Expect(200);

        (await RefusalAsync(Staging, 2)).ShouldNotBeNull().ShouldContain("has never succeeded");
        await shop.DeployAsync(Staging, 1, rollback: true);
    }

    [Fact]
    public async Task Rollback_to_the_live_commit_is_refused_unless_it_repeats_one_or_follows_another_run()
    {
        await shop.DeployAsync(Production, 1);
        await shop.DeployAsync(Production, 2);

        (await RefusalAsync(Emergency, 2)).ShouldBe(
            $"Commit c2c2c2c is already live as {shop.Service} in production. "
            + "Check out a commit that has worked, such as c1c1c1c, or name it with --revision. "
            + "If your versions are not commits, leave out --rollback.");

        await shop.DeployAsync(Production, 3, "failed");
        await shop.DeployAsync(Emergency, 2, rollback: true);
        await shop.DeployAsync(Emergency, 2, rollback: true);
    }

    [Theory]
    [InlineData(null, "")]
    [InlineData("EU", " (EU)")]
    public async Task Rollback_must_name_an_instance_that_has_run(string? instance, string suffix)
    {
        await shop.BeginAsync(Production, 2, "eu");
        await shop.AskAsync(Production, 2, "us");

        (await RefusalAsync(Emergency, 1, instance)).ShouldBe(
            $"Nothing has run as {shop.Service} in production{suffix}, only as {shop.Service} in production (eu). "
            + "Use the same --concurrency as the deployment that you roll back.");
        await shop.AskAsync(Emergency, 1, "eu", rollback: true);
    }

    [Fact]
    public async Task Commit_that_staging_has_rolled_back_is_not_promoted_until_it_succeeds_again()
    {
        foreach (var commit in (int[])[1, 2, 3, 4])
            await shop.DeployAsync(Staging, commit);
        var waiting = (await shop.AskAsync(Promoted, 4)).String("id");

        await shop.DeployAsync(Staging, 2, rollback: true);

        (await WarningsAsync(waiting)).ShouldContain("but was then rolled back.");
        foreach (var commit in (int[])[3, 4])
        {
            var decision = (await shop.AskAsync(Promoted, commit)).Json.GetProperty("decision");
            decision.GetProperty("reason").GetString().ShouldNotBeNull().ShouldContain("was rolled back in staging.");
        }

        (await shop.AskAsync(Promoted, 1)).String("status").ShouldBe("pending");
        (await shop.AskAsync(Promoted, 2)).String("status").ShouldBe("pending");
        await shop.DeployAsync(Staging, 4);
        (await shop.AskAsync(Promoted, 4)).String("status").ShouldBe("pending");
    }

    private async Task<string?> RefusalAsync(User key, int commit, string? instance = null)
    {
        var refused = (await shop.SendAsync(key, shop.BodyOf(commit, instance, rollback: true))).Expect(400);
        return refused.String("detail");
    }

    private async Task<string> WarningsAsync(string id) =>
        (await servers.Two.GetAsync(Ann, $"/api/approvals/{id}/vote-warning")).Expect(200).Json.GetProperty("notices").GetRawText();

    [Collection(WithPostgresDeployments.Name)]
    [Trait("Tier", "CI")]
    public sealed class OnPostgres(DeploymentServers.OnPostgres servers) : DeploymentRollbackTests(servers);

    [Collection(WithSqliteDeployments.Name)]
    public sealed class OnSqlite(DeploymentServers.OnSqlite servers) : DeploymentRollbackTests(servers);
}
