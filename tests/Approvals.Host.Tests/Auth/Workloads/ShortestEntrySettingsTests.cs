using Approvals.Application.Health;
using Approvals.Host.Health;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Auth.Workloads;

[Trait("Tier", "CI")]
public sealed class ShortestEntrySettingsTests(WorkloadIssuers issuers) : IClassFixture<WorkloadIssuers>
{
    [Theory]
    [InlineData("ref", "refs/heads/main", false)]
    [InlineData("job_workflow_ref", "acme/*", false)]
    [InlineData("repository_owner", "acme*", false)]
    [InlineData("sub", "repo:acme*", false)]
    [InlineData("repository_id", PlatformClaims.RepositoryId, true)]
    [InlineData("repository", "acme/*", true)]
    [InlineData("sub", "repo:acme/shop:*", true)]
    public async Task Entry_for_a_public_issuer_must_name_a_repository_or_owner(string claim, string pattern, bool isAccepted)
    {
        var entry = issuers.GitHub.Settings("deploy", claim, pattern);
        await using var pipeline = new WorkloadPipeline(TimeProvider.System, entry);
        var token = issuers.GitHub.Token(PlatformClaims.GitHub());

        if (isAccepted)
            await pipeline.AcceptAsync(token);
        else
            (await pipeline.RefuseAsync(token)).Log.ShouldContain("names no repository or owner");
        var settings = Settings.Read([.. entry.Select(pair => (pair.Key, pair.Value!))]);
        var check = ServerChecks.For(settings).Single(check => check.Code == "workload-owner");
        (await check.RunAsync(null!, settings, default)).Status.ShouldBe(isAccepted ? CheckStatus.Ok : CheckStatus.Failing);
    }

    [Theory]
    [InlineData(null, "pull_request_target")]
    [InlineData("*", "pull_request_target")]
    [InlineData("pull_request_target", null)]
    public async Task Event_is_trusted_only_if_the_entry_names_it(string? pattern, string? outsiderEvent)
    {
        var entry = issuers.GitHub.Settings("deploy", "repository_id", PlatformClaims.RepositoryId);
        if (pattern is not null)
            entry["Auth:Workloads:0:Claims:event_name"] = pattern;
        await using var pipeline = new WorkloadPipeline(TimeProvider.System, entry);
        var claims = PlatformClaims.GitHub();
        claims["event_name"] = "pull_request_target";

        (await pipeline.AcceptAsync(issuers.GitHub.Token(claims))).Workload!.OutsiderEvent.ShouldBe(outsiderEvent);
    }

    [Fact]
    public async Task Second_run_gets_its_own_request_and_an_outsider_cannot_reach_the_first()
    {
        var entry = issuers.GitHub.Settings("deploy", "repository_id", PlatformClaims.RepositoryId);
        await using var service = new Service("sqlite", null, [.. entry.Select(pair => (pair.Key, pair.Value!))]);

        var first = (await AskAsync(Job("1", "push"))).Expect(201);

        (await AskAsync(Job("2", "push"))).Expect(201).String("id").ShouldNotBe(first.String("id"));
        (await service.GetAsync(Job("3", "issue_comment"), "/api/approvals/" + first.String("id"))).Expect(404);

        Task<Reply> AskAsync(User job) =>
            service.SendAsync(job, HttpMethod.Post, "/api/approvals", new { title = "Deploy" }, ("Idempotency-Key", "fixed"));
    }

    [Fact]
    public async Task Issuer_that_is_down_after_a_restart_makes_jobs_retry()
    {
        using var issuer = new LocalIssuer($"http://127.0.0.1:{Ports.Free()}");
        var entry = issuer.Settings("deploy", "repository_id", PlatformClaims.RepositoryId);
        entry.Remove("Auth:Workloads:0:JwksFile");
        await using var service = new Service("sqlite", null, [.. entry.Select(pair => (pair.Key, pair.Value!))]);

        var reply = await service.GetAsync(new User("deploy", issuer.Token(PlatformClaims.GitHub())), "/api/me");

        reply.ExpectProblem(503, "unavailable");
    }

    private User Job(string run, string start)
    {
        var claims = PlatformClaims.GitHub(run);
        claims["event_name"] = start;
        return new User("deploy", issuers.GitHub.Token(claims));
    }
}
