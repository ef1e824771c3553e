using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Host.Tests.Accounts;
using Approvals.Testing;

namespace Approvals.Host.Tests.TwoPerson;

/// <summary>A sign-out needs no approval, so it must not change who decides.</summary>
[Trait("Tier", "CI")]
public sealed class SignOutTests
{
    private static readonly string Rita = Tokens.Create("rita@example.com", ["requester"], []);

    [MatrixTheory]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Signing_out_a_group_causes_neither_a_fallback_nor_an_approval_by_timeout(string provider)
    {
        await using var site = await LocalSite.StartAsync(provider);
        var policy = JsonNode.Parse("""
            {"timeoutMs":1000,"timeoutAction":"approve",
             "stages":[{"rules":[{"from":["group:owners-{/project}"],"fallback":["user:olga@example.com"]}]}]}
            """);
        (await site.CallAsync(LocalSite.Operator, HttpMethod.Put, "/api/policies/core", policy)).Status.ShouldBe(201);
        await site.CallAsync(Tokens.Create("sam@example.com", ["approver"], ["owners-core"]), HttpMethod.Get, "/api/approvals");
        await Eventually.Async(async () => ApproverOf(await AskAsync()) == "group:owners-core");

        (await site.CallAsync(LocalSite.Operator, HttpMethod.Post, "/api/people/sam@example.com/sign-out")).Status.ShouldBe(200);

        var created = await AskAsync();
        ApproverOf(created).ShouldBe("group:owners-core");
        var decided = await site.CallAsync(Rita, HttpMethod.Get, $"/api/approvals/{created.GetProperty("id")}/decision?wait=30");
        decided.Text.ShouldContain("1 missing from group:owners-core");

        async Task<JsonElement> AskAsync() => (await site.CallAsync(
            Rita, HttpMethod.Post, "/api/approvals", new { title = "Deploy", policy = "core", context = new { project = "core" } })).Json;
    }

    private static string? ApproverOf(JsonElement request) => request.GetProperty("approvers")[0].GetString();
}
