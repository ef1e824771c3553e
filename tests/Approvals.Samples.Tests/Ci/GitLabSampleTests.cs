using System.Text.Json;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests.Ci;

/// <summary>The GitLab sample, against the real service and a fake of GitLab's API.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "Release")]
public sealed class GitLabSampleTests(LiveService service)
{
    private readonly string project = $"acme/{Guid.NewGuid():N}";

    private string Title => $"Deploy {project} to production";

    [Theory]
    [InlineData(true, null, "approved play")]
    [InlineData(true, "Tests are red.", "rejected")]
    [InlineData(false, null, "play")]
    public async Task Job_waits_without_a_runner_until_the_decision(bool isProtected, string? rejection, string answers)
    {
        var job = new GitLabJob(7, isProtected);
        await using var gitlab = new FakeGitLab(project, job);
        await using var sample = await StartAsync(gitlab);
        (await service.FindAsync(Title)).GetProperty("initiator").GetString().ShouldBe("user:octocat");
        job.Answers.ShouldBeEmpty();

        await service.DecideAsync(await RequestOfAsync(job), rejection);

        await ExpectAsync(job, answers);
    }

    [Theory]
    [InlineData(true, "rejected", "approved play")]
    [InlineData(false, "", "play")]
    public async Task Revocation_between_polls_stops_only_that_deployment(bool isProtected, string ofRevoked, string ofOther)
    {
        var newer = new GitLabJob(8, isProtected);
        var older = new GitLabJob(7, isProtected);
        await using var gitlab = new FakeGitLab(project, newer, older);
        string revoked;
        string approved;
        await using (await StartAsync(gitlab))
        {
            revoked = await RequestOfAsync(newer);
            approved = await RequestOfAsync(older);
        }

        await service.DecideAsync(revoked);
        await RevokeAsync(revoked);
        await service.DecideAsync(approved);
        await using var sample = Start(gitlab);

        await ExpectAsync(older, ofOther);
        await ExpectAsync(newer, ofRevoked);
        (await service.PendingAsync(Title)).ShouldBeEmpty();
        if (isProtected)
            newer.Comment.ShouldNotBeNull().ShouldContain("Wrong build.");
    }

    [Fact]
    public async Task Revocation_during_the_review_at_GitLab_does_not_start_the_job()
    {
        var job = new GitLabJob(7);
        await using var gitlab = new FakeGitLab(project, job);
        await using var sample = await StartAsync(gitlab);
        var id = await RequestOfAsync(job);
        job.OnReview = () => RevokeAsync(id);

        await service.DecideAsync(id);

        await ExpectAsync(job, "approved rejected");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Errors_of_other_deployments_do_not_hold_up_a_job(bool isProtected)
    {
        var malformed = new GitLabJob(9, isProtected) { User = null };
        var forbidden = new GitLabJob(8, isProtected) { IsForbidden = true };
        var healthy = new GitLabJob(7, isProtected);
        await using var gitlab = new FakeGitLab(project, malformed, forbidden, healthy);
        await using var sample = await StartAsync(gitlab);

        await service.DecideAsync(await RequestOfAsync(forbidden));
        await Eventually.Async(() => sample.Output.Contains("HTTP Error 403", StringComparison.Ordinal));
        await service.DecideAsync(await RequestOfAsync(healthy));

        await ExpectAsync(healthy, isProtected ? "approved play" : "play");
        malformed.Answers.ShouldBeEmpty();
    }

    [Fact]
    public async Task Manual_job_starts_although_the_list_of_deployments_is_broken()
    {
        var job = new GitLabJob(7, isProtected: false);
        await using var gitlab = new FakeGitLab(project, job) { HasBrokenList = true };
        await using var sample = await StartAsync(gitlab);

        await service.DecideAsync(await RequestOfAsync(job));

        await ExpectAsync(job, "play");
    }

    [Fact]
    public async Task Invalid_API_key_does_not_reject_the_deployment()
    {
        var job = new GitLabJob(7);
        await using var gitlab = new FakeGitLab(project, job);
        await gitlab.StartAsync();

        await using var sample = Start(gitlab, ("APPROVALS_TOKEN", "ak_a-key-that-nobody-has"));

        await Eventually.Async(() => gitlab.Polls > 1 && sample.Output.Contains("API key", StringComparison.Ordinal));
        job.Answers.ShouldBeEmpty();
    }

    [Fact]
    public async Task Long_reason_is_shortened_and_keeps_its_link()
    {
        var job = new GitLabJob(7);
        await using var gitlab = new FakeGitLab(project, job);
        await using var sample = await StartAsync(gitlab);
        var id = await RequestOfAsync(job);

        await service.DecideAsync(id, new string('x', 400));

        await ExpectAsync(job, "rejected");
        job.Comment.ShouldEndWith($"xxx: {service.Url}/approvals/{id}");
    }

    private static async Task ExpectAsync(GitLabJob job, string answers)
    {
        await Eventually.Async(() => !job.IsWaiting || answers.Length == 0, because: $"job {job.Id} still waits");
        string.Join(' ', job.Answers).ShouldBe(answers);
    }

    private async Task<Sample> StartAsync(FakeGitLab gitlab)
    {
        await gitlab.StartAsync();
        return Start(gitlab);
    }

    private Sample Start(FakeGitLab gitlab, params (string Name, string Value)[] environment) =>
        Sample.Start(service, Sample.Python, ["gitlab/deployments.py"], [.. gitlab.Variables, .. environment]);

    private Task<JsonElement> RevokeAsync(string id) =>
        service.SendAsync(HttpMethod.Post, $"/api/approvals/{id}/revoke", new { reason = "Wrong build." });

    private async Task<string> RequestOfAsync(GitLabJob job)
    {
        string? id = null;
        await Eventually.Async(async () => (id = await FindRequestAsync(job)) is not null, because: $"job {job.Id} has no request");
        return id!;
    }

    private async Task<string?> FindRequestAsync(GitLabJob job)
    {
        foreach (var pending in await service.PendingAsync(Title))
        {
            var id = pending.GetProperty("id").GetString()!;
            var context = (await service.GetAsync(id)).GetProperty("context");
            if (context.GetProperty("commit").ValueEquals(job.Commit))
                return id;
        }

        return null;
    }
}
