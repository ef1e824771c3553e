using System.Text.Json;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using static Approvals.Host.Tests.Deployments.DeploymentServers;

namespace Approvals.Host.Tests.Deployments;

/// <summary>The people who started a change cannot approve it in a later environment, or after a rejection.</summary>
public abstract class InheritedStarterTests(DeploymentServers servers)
{
    private readonly User bob = User.Approver(Unique.Email("bob"));
    private readonly User carol = User.Approver(Unique.Email("carol"));
    private readonly User dan = User.Approver(Unique.Email("dan"));
    private readonly User pipeline = User.Of(Unique.Email("pipeline"), ["requester"]);
    private readonly string policy = Unique.Name("team");
    private readonly ServiceDeployments shop = new(servers);

    [Fact]
    public async Task Pusher_cannot_approve_the_production_job_that_a_colleague_plays()
    {
        await SavePolicyAsync(bob, carol, dan);
        await StageAsync(bob, commit: 1);
        await StageAsync(dan, commit: 1);

        var played = await AskAsync(carol, Sources.At(1));

        var refused = await VoteAsync(bob, played, "approve");
        refused.ExpectProblem(403, "self-approval");
        refused.String("detail").ShouldContain("an earlier run of its commits");
        await RunAsync(played, dan);
        (await VoteAsync(bob, await AskAsync(carol, Sources.At(2)), "approve")).Expect(200);
    }

    [Fact]
    public async Task Unknown_pusher_does_not_satisfy_requireInitiator_in_a_later_environment()
    {
        var privateAddress = User.Approver($"{Unique.Name("bob")}@home.invalid");
        await SavePolicyAsync(requireInitiator: true, bob, carol, dan);
        (await servers.One.GetAsync(bob, "/api/me")).Expect(200);
        (await servers.One.GetAsync(carol, "/api/me")).Expect(200);
        await StageAsync(privateAddress, commit: 1);

        var refused = await SendAsync(carol, Sources.At(1));

        refused.ExpectProblem(403, "policy-violation");
        refused.String("detail").ShouldContain(privateAddress.Name);
        var logins = new { logins = new[] { privateAddress.Name } };
        (await servers.One.SendAsync(Root, HttpMethod.Patch, "/api/people/" + bob.Name, logins)).Expect(200);
        (await VoteAsync(bob, await AskAsync(carol, Sources.At(1)), "approve")).ExpectProblem(403, "self-approval");
    }

    [Fact]
    public async Task Pusher_can_approve_a_return_to_a_commit_that_has_succeeded_there()
    {
        await SavePolicyAsync(bob, carol, dan);
        await StageAsync(bob, commit: 1);
        await RunAsync(await AskAsync(carol, Sources.At(1)), dan);
        await RunAsync(await AskAsync(carol, Sources.Compared(2, 1)), dan);

        (await VoteAsync(bob, await AskAsync(carol, Sources.Compared(1, 2)), "approve")).Expect(200);
    }

    [Fact]
    public async Task Starter_of_a_rejected_commit_cannot_approve_it_until_a_run_is_live()
    {
        await RejectCommitsOfBobAsync();

        var onTop = await AskAsync(carol, Sources.Compared(4, 1, 3));

        (await VoteAsync(bob, onTop, "approve")).ExpectProblem(403, "self-approval");
        await RunAsync(onTop, dan);
        (await VoteAsync(bob, await AskAsync(carol, Sources.Compared(5, 4)), "approve")).Expect(200);
    }

    [Theory]
    [InlineData(new[] { 3, 2 }, 200)]
    [InlineData(new[] { 3 }, 403)]
    [InlineData(null, 403)]
    public async Task Starter_of_rejected_commits_can_vote_only_if_Git_shows_that_all_are_missing(int[]? missing, int status)
    {
        await RejectCommitsOfBobAsync();
        var withLive = Sources.Comparison(1, added: [4], removed: []);
        object[] comparisons = missing is null ? [withLive] : [withLive, Sources.Comparison(3, added: [4], missing)];

        var created = await AskAsync(carol, Sources.Of(4, "main", comparisons));

        (await VoteAsync(bob, created, "approve")).Expect(status);
    }

    [Fact]
    public async Task Baseline_lists_a_rejected_commit()
    {
        await RejectCommitsOfBobAsync();

        var baseline = await servers.Two.GetAsync(pipeline, $"/api/baseline?policy={policy}&service={shop.Service}");

        baseline.Expect(200).Json.GetProperty("commits").Deserialize<string[]>().ShouldBe([Sources.IdOf(1), Sources.IdOf(3)]);
    }

    [Fact]
    public async Task Operator_can_override_a_retry_if_a_rejection_leaves_no_approver()
    {
        await SavePolicyAsync(bob, carol);
        (await VoteAsync(carol, await AskAsync(bob, Sources.At(1)), "reject")).Expect(200);

        await AskAsync(carol, Sources.At(2));
        var onTop = await AskAsync(carol, Sources.At(2));

        (await VoteAsync(bob, onTop, "approve")).ExpectProblem(403, "self-approval");
        (await servers.One.GetAsync(Root, $"/approvals/{onTop}")).Text.ShouldContain(">Override the request</a>");
        var decision = new { outcome = "approved", reason = "Carol has fixed it." };
        (await servers.One.PostAsync(Root, $"/api/approvals/{onTop}/override", decision)).Expect(200).String("status").ShouldBe("approved");
    }

    /// <summary>Commit 1 is live, and the request for commits 2 and 3 is rejected.</summary>
    private async Task RejectCommitsOfBobAsync()
    {
        await SavePolicyAsync(bob, carol, dan);
        await RunAsync(await AskAsync(carol, Sources.At(1)), dan);
        (await VoteAsync(dan, await AskAsync(bob, Sources.Compared(3, 1)), "reject")).Expect(200);
    }

    private Task SavePolicyAsync(params User[] approvers) => SavePolicyAsync(requireInitiator: false, approvers);

    private async Task SavePolicyAsync(bool requireInitiator, params User[] approvers)
    {
        var document = new
        {
            requireInitiator,
            environment = "production",
            requesters = new[] { $"user:{pipeline.Name}" },
            approvers = approvers.Select(approver => $"user:{approver.Name}"),
        };
        (await servers.One.SendAsync(Root, HttpMethod.Put, $"/api/policies/{policy}", document)).Expect(201);
    }

    private async Task StageAsync(User starter, int commit)
    {
        var initiator = $"user:{starter.Name}";
        var body = new { service = shop.Service, context = new { build = 1 }, source = Sources.At(commit), initiator };
        (await shop.SendAsync(Staging, body)).Expect(201);
    }

    private async Task<string> AskAsync(User starter, object source) => (await SendAsync(starter, source)).Expect(201).String("id");

    private Task<Reply> SendAsync(User starter, object source) =>
        shop.SendAsync(pipeline, new { policy, service = shop.Service, source, alsoStartedBy = new[] { $"user:{starter.Name}" } });

    private Task<Reply> VoteAsync(User voter, string id, string verdict) =>
        servers.Two.PostAsync(voter, $"/api/approvals/{id}/{verdict}", verdict == "reject" ? new { reason = "Not yet." } : null);

    private async Task RunAsync(string id, User approver)
    {
        (await VoteAsync(approver, id, "approve")).Expect(200);
        (await shop.StartAsync(pipeline, id)).Expect(200);
        (await shop.ReportAsync(pipeline, id, "succeeded")).Expect(200);
    }

    [Collection(WithSqliteDeployments.Name)]
    public sealed class OnSqlite(DeploymentServers.OnSqlite servers) : InheritedStarterTests(servers);

    [Trait("Tier", "CI")]
    [Collection(WithPostgresDeployments.Name)]
    public sealed class OnPostgres(DeploymentServers.OnPostgres servers) : InheritedStarterTests(servers);
}
