using System.Text.Json;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Allowances;

/// <summary>A grant also approves the matching requests that are already waiting.</summary>
public abstract partial class AllowanceTests
{
    [Fact]
    public async Task Grant_approves_parallel_requests_that_are_already_waiting()
    {
        var agent = await AgentAsync();
        var other = await AskAsync(agent, "/b");
        var calls = await Task.WhenAll(Enumerable.Range(0, 5).Select(_ => AskAsync(agent, "/a")));
        var waitOnOtherNode = services.Two.GetAsync(agent, $"/api/approvals/{calls[1].Id}/decision?wait=60");

        (await AllowAsync(calls[0], 10)).Json.GetProperty("allowance").GetProperty("used").GetInt32().ShouldBe(4);
        (await waitOnOtherNode).Expect(200).Text.ShouldContain("\"approved\"");
        foreach (var call in calls[1..])
        {
            var approved = await call.Get(agent);
            (approved.String("status"), approved.Cause, approved.Decision.GetProperty("allowance").GetString()).ShouldBe(("approved", "allowance", calls[0].Id));
            approved.Decision.GetProperty("by").GetRawText().ShouldBe("""["user:ann@company.com"]""");
            TypesOf(await call.Get(agent, "/audit")).ShouldBe(["requested", "decided"]);
        }

        TypesOf(await calls[0].Get(agent, "/audit")).ShouldBe(["requested", "vote-cast", "decided", .. Enumerable.Repeat("allowance-used", 4)]);
        (await services.Two.GetAsync(Ann, "/api/approvals/pending?requester=service:" + agent.Name)).Json.GetProperty("items").EnumerateArray()
            .Select(item => item.GetProperty("id").GetString()).ShouldBe([other.Id]);
        (await calls[1].Approve(Ann)).ExpectProblem(409, "already-decided");
        await Eventually.Async(async () => (await calls[1].Get(agent, "/notifications")).Json.GetProperty("items").EnumerateArray().Any(item => item.GetProperty("event").GetString() == "decided"));
    }

    [Fact]
    public async Task Two_grants_and_concurrent_creates_approve_exactly_the_granted_count()
    {
        var agent = await AgentAsync();
        var granting = await Task.WhenAll(AskAsync(agent, "/a"), AskAsync(agent, "/a"));
        await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => AskAsync(agent, "/a")));

        // One grant may approve the other granting request first, which then grants nothing.
        var grant = new { allowance = new { uses = 4, forMs = 3_600_000 } };
        var votes = Task.WhenAll(granting[0].Approve(Ann, grant), new Approval(services.Two, granting[1].Id).Approve(Ann, grant));
        var creates = await Task.WhenAll(Enumerable.Range(0, 8).Select(i => (i % 2 == 0 ? services.One : services.Two).PostAsync(agent, "/api/approvals", BodyOf("/a", $"new {i}"))));
        creates.ShouldAllBe(created => created.Status == 201);
        var granted = granting.Zip(await votes).Where(vote => vote.Second.Status == 200).Select(vote => vote.First).ToList();
        granted.ShouldNotBeEmpty();

        var decisions = (await services.One.GetAsync(agent, "/api/approvals/history")).Expect(200).Json.GetProperty("items").EnumerateArray().Select(item => item.GetProperty("decision")).ToList();
        foreach (var approval in granted)
        {
            decisions.Count(decision => decision.TryGetProperty("allowance", out var by) && by.ValueKind == JsonValueKind.String && by.GetString() == approval.Id).ShouldBe(4);
            TypesOf(await approval.Get(agent, "/audit")).Count(type => type == "allowance-used").ShouldBe(4);
        }
    }
}
