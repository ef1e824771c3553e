using System.Text.Json;
using Approvals.Host.Tests.Support.Services;
using static Approvals.Host.Tests.Deployments.DeploymentServers;

namespace Approvals.Host.Tests.Deployments;

public abstract class PromotionTests(DeploymentServers servers)
{
    private const string Rule = "Policy promoted accepts only commits that have succeeded in staging.";

    private static readonly string[] Files = ["app.py"];

    private readonly ServiceDeployments shop = new(servers);

    [Fact]
    public async Task Commit_is_rejected_until_it_has_succeeded_in_staging()
    {
        await shop.DeployAsync(Staging, 1);
        await new ServiceDeployments(servers).DeployAsync(Staging, 2);
        await ExpectRejectionAsync(2, "has never run in staging");

        var first = await shop.BeginAsync(Staging, 2);
        await ExpectRejectionAsync(2, "is still running in staging");

        (await shop.ReportAsync(Staging, first, "failed")).Expect(200);
        await ExpectRejectionAsync(2, "failed in staging");

        (await shop.StartAsync(Staging, (await shop.AskAsync(Staging, 2)).String("id"), reportsResult: false)).Expect(200);
        await ExpectRejectionAsync(2, "started in staging, but that run reported no result");

        await shop.DeployAsync(Staging, 2);
        await shop.DeployAsync(Staging, 3, "failed");
        (await shop.AskAsync(Promoted, 2)).String("status").ShouldBe("pending");
    }

    [Fact]
    public async Task Approver_is_warned_if_the_success_in_staging_had_uncommitted_files()
    {
        await SucceedAsync(Staging, EditedCheckout(isInCi: false));

        var id = (await shop.AskAsync(Production, 1)).String("id");

        var warning = (await servers.Two.GetAsync(Ann, $"/api/approvals/{id}/vote-warning")).Expect(200);
        warning.Json.GetProperty("notices").GetRawText().ShouldContain("but with 1 uncommitted file.");
    }

    [Fact]
    public async Task Run_with_local_edits_promotes_nothing_even_after_an_erasure()
    {
        var staged = await SucceedAsync(Staging, EditedCheckout(isInCi: false));
        await SucceedAsync(Emergency, EditedCheckout(isInCi: false));
        await ExpectRejectionAsync(1, "has run in staging only with uncommitted files");

        (await servers.One.PostAsync(Root, $"/api/approvals/{staged}/erase", new { reason = "Retention" })).Expect(200);
        await ExpectRejectionAsync(1, "has run in staging only with uncommitted files");

        await shop.DeployAsync(Staging, 1);
        (await shop.AskAsync(Promoted, 1)).String("status").ShouldBe("pending");
    }

    [Fact]
    public async Task Run_keeps_its_local_edits_if_it_asks_again_without_them()
    {
        foreach (var body in new[] { EditedCheckout(isInCi: false), shop.BodyOf(1) })
        {
            var id = await shop.ApproveAsync((await shop.SendAsync(Staging, body)).Expect(201));
            (await shop.StartAsync(Staging, id, run: shop.Service)).Expect(200);
            (await shop.ReportAsync(Staging, id, "succeeded")).Expect(200);
        }

        await ExpectRejectionAsync(1, "has run in staging only with uncommitted files");
        (await servers.Two.GetAsync(Root, $"/api/deployments?service={shop.Service}")).Expect(200).Text
            .ShouldContain("\"uncommittedCount\":1");
    }

    [Fact]
    public async Task Local_edits_are_not_promoted_with_their_commit_but_those_of_a_pipeline_are()
    {
        await SucceedAsync(Staging, EditedCheckout(isInCi: true));

        ReasonOf(await shop.SendAsync(Promoted, EditedCheckout(isInCi: false)))
            .ShouldBe($"The checkout has uncommitted files. {Rule} Commit them, or set them aside with git stash --include-untracked.");
        (await shop.SendAsync(Promoted, EditedCheckout(isInCi: true))).String("status").ShouldBe("pending");
    }

    [Fact]
    public async Task Source_can_report_local_edits()
    {
        await shop.DeployAsync(Staging, 1);

        ReasonOf(await AskAsync(uncommittedCount: 2)).ShouldStartWith("The checkout has uncommitted files.");
        (await AskAsync(uncommittedCount: -1)).Expect(400);
        (await AskAsync(uncommittedCount: 0)).String("status").ShouldBe("pending");

        Task<Reply> AskAsync(int uncommittedCount)
        {
            var commits = new[] { new { id = Support.Sources.IdOf(1), at = "2026-01-01T00:00:00Z" } };
            return shop.SendAsync(Promoted, new { service = shop.Service, source = new { commits, uncommittedCount } });
        }
    }

    [Fact]
    public async Task Latest_run_in_every_instance_must_have_succeeded()
    {
        await shop.DeployAsync(Staging, 1, "succeeded", "eu");
        await shop.DeployAsync(Staging, 1, "failed", "eu");
        await shop.DeployAsync(Staging, 1, "succeeded", "us");
        await ExpectRejectionAsync(1, "failed in staging (eu)");

        await shop.DeployAsync(Staging, 1, "succeeded", "eu");

        (await shop.AskAsync(Promoted, 1)).String("status").ShouldBe("pending");
    }

    [Fact]
    public async Task Requests_of_one_run_count_once()
    {
        var migration = (await shop.AskAsync(Staging, 1)).String("id");
        (await shop.StartAsync(Staging, migration, run: shop.Service)).Expect(200);
        var rollout = (await shop.AskAsync(Staging, 1)).String("id");
        (await shop.StartAsync(Staging, rollout, run: shop.Service)).Expect(200);
        (await shop.ReportAsync(Staging, migration, "failed")).Expect(200);
        (await shop.ReportAsync(Staging, rollout, "succeeded")).Expect(200);

        await ExpectRejectionAsync(1, "failed in staging");
    }

    [Fact]
    public async Task Commit_that_has_succeeded_in_its_own_group_needs_no_promotion()
    {
        await shop.DeployAsync(Emergency, 1);
        await shop.DeployAsync(Emergency, 2, "failed");

        (await shop.AskAsync(Promoted, 1, rollback: true)).String("status").ShouldBe("pending");
        (await shop.AskAsync(Promoted, 1, "eu")).String("status").ShouldBe("rejected");
        await ExpectRejectionAsync(2, "has never run in staging");
    }

    [Fact]
    public async Task Erased_run_still_counts_and_the_preview_agrees()
    {
        (await PreviewAsync()).ShouldBe("rejected");
        var staged = await shop.DeployAsync(Staging, 1);
        (await servers.One.PostAsync(Root, $"/api/approvals/{staged}/erase", new { reason = "Retention" })).Expect(200);

        (await PreviewAsync()).ShouldBe("pending");

        async Task<string> PreviewAsync() =>
            (await servers.One.PostAsync(Promoted, "/api/approvals/preview", shop.BodyOf(1))).Expect(200).String("status");
    }

    [Fact]
    public async Task Request_without_a_service_or_a_commit_is_rejected_unless_it_is_nested()
    {
        ReasonOf(await shop.SendAsync(Promoted, new { title = "Migrate" }))
            .ShouldBe($"This request names no service. {Rule} Add --service.");
        ReasonOf(await shop.SendAsync(Promoted, new { service = shop.Service }))
            .ShouldBe($"This request names no commit. {Rule} Ask from a Git checkout.");
        var inStaging = ("Enclosing-Approvals", await shop.BeginAsync(Staging, 1));
        (await shop.SendAsync(Promoted, new { title = "Migrate" }, inStaging)).String("status").ShouldBe("rejected");

        var inProduction = ("Enclosing-Approvals", await shop.BeginAsync(Emergency, 1));

        foreach (var body in new[] { new { title = "Migrate" }, shop.BodyOf(1) })
        {
            var nested = (await shop.SendAsync(Promoted, body, inProduction)).Expect(201);
            nested.Json.GetProperty("deployment").ValueKind.ShouldBe(JsonValueKind.Null);
            (await shop.StartAsync(Promoted, await shop.ApproveAsync(nested))).Expect(200);
        }
    }

    [Fact]
    public async Task Approvers_read_how_the_commit_has_fared_elsewhere_and_the_key_does_not()
    {
        await shop.DeployAsync(Staging, 1, "failed");
        var failed = (await shop.AskAsync(Production, 1)).String("id");
        (await NoticesAsync(Ann, failed)).ShouldContain("This commit failed in staging on ");
        (await NoticesAsync(Production, failed)).ShouldNotContain("staging");

        var untried = (await shop.AskAsync(Production, 2)).String("id");
        (await NoticesAsync(Ann, untried)).ShouldContain("This commit has not run in staging.");

        await shop.DeployAsync(Staging, 2);
        (await NoticesAsync(Ann, untried)).ShouldContain("This commit succeeded in staging on ");
        var beforeVote = (await servers.Two.GetAsync(Ann, $"/api/approvals/{untried}/vote-warning")).Expect(200);
        beforeVote.String("note").ShouldContain("This commit succeeded in staging on ");
        beforeVote.Json.GetProperty("notices").GetRawText().ShouldNotContain("succeeded");

        var withoutCommit = (await shop.SendAsync(Production, new { service = shop.Service })).Expect(201).String("id");
        (await NoticesAsync(Ann, withoutCommit)).ShouldContain("This request names no commit, so its changes are unknown");

        async Task<string> NoticesAsync(User reader, string id) =>
            (await servers.Two.GetAsync(reader, $"/api/approvals/{id}/content")).Expect(200).Text;
    }

    private static string? ReasonOf(Reply created)
    {
        var decision = created.Expect(201).Json.GetProperty("decision");
        (decision.GetProperty("outcome").GetString(), decision.GetProperty("cause").GetString()).ShouldBe(("rejected", "auto"));
        return decision.GetProperty("reason").GetString();
    }

    private object EditedCheckout(bool isInCi)
    {
        var commit = Support.Sources.IdOf(1);
        var checkout = new { commit, uncommitted = Files, uncommittedCount = 1, exempt = Array.Empty<string>(), trackedOnly = isInCi };
        return new { service = shop.Service, source = Support.Sources.At(1), context = new { build = 1, checkout } };
    }

    private async Task<string> SucceedAsync(User key, object body)
    {
        var created = (await shop.SendAsync(key, body)).Expect(201);
        var id = created.String("status") == "pending" ? await shop.ApproveAsync(created) : created.String("id");
        (await shop.StartAsync(key, id)).Expect(200);
        (await shop.ReportAsync(key, id, "succeeded")).Expect(200);
        return id;
    }

    private async Task ExpectRejectionAsync(int commit, string finding) => ReasonOf(await shop.AskAsync(Promoted, commit))
        .ShouldBe($"Commit {Support.Sources.IdOf(commit)[..7]} of {shop.Service} {finding}. {Rule}");

    [Collection(WithPostgresDeployments.Name)]
    [Trait("Tier", "CI")]
    public sealed class OnPostgres(DeploymentServers.OnPostgres servers) : PromotionTests(servers);

    [Collection(WithSqliteDeployments.Name)]
    public sealed class OnSqlite(DeploymentServers.OnSqlite servers) : PromotionTests(servers);
}
