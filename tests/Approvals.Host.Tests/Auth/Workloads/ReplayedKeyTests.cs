using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using static Approvals.Host.Tests.Auth.Workloads.Pipeline;

namespace Approvals.Host.Tests.Auth.Workloads;

/// <summary>Two jobs of one run that send the same key and body, as two calls of a reusable workflow do.</summary>
[Collection(WithSqlitePipeline.Name)]
public sealed class ReplayedKeyTests(SqlitePipeline pipeline)
{
    private readonly string run = Guid.NewGuid().ToString("N");

    [Theory]
    [InlineData("environment", "")]
    [InlineData("environment", "?untilCollected=true")]
    [InlineData("workflow", "")]
    public async Task Job_with_another_claim_waits_for_its_own_approval(string claim, string query)
    {
        var autoApprove = new { claim = "/" + claim, op = "eq", value = "staging" };
        var policy = new { approvers = new[] { "user:" + Ann.Name }, autoApprove };
        (await pipeline.Service.SendAsync(Root, HttpMethod.Put, $"/api/policies/p{run}", policy)).Expect(201);

        var staging = (await AskAsync(claim, "staging", query)).Expect(201);
        var production = (await AskAsync(claim, "production", query)).Expect(201);

        (staging.String("status"), production.String("status")).ShouldBe(("approved", "pending"));
        (await AskAsync(claim, "production", query)).Expect(200).String("id").ShouldBe(production.String("id"));
        (await AskAsync(claim, "staging", query)).Expect(200).String("id").ShouldBe(staging.String("id"));
    }

    private Task<Reply> AskAsync(string claim, string value, string query)
    {
        var claims = PlatformClaims.GitHub(run, "octocat", "refs/heads/main");
        claims[claim] = JsonValue.Create(value);
        var body = new { title = "Deploy", policy = $"p{run}" };
        return pipeline.Service.SendAsync(
            pipeline.GitHub(claims), HttpMethod.Post, "/api/approvals" + query, body, ("Idempotency-Key", "deploy"));
    }
}
