using System.IO.Compression;
using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Host.Tests.Redeeming;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using static Approvals.Host.Tests.Auth.Workloads.Pipeline;

namespace Approvals.Host.Tests.Auth.Workloads;

/// <summary>The workload of a request: its initiator, the places that return its claims, and their erasure.</summary>
[Collection(WithSqlitePipeline.Name)]
public sealed class WorkloadRequestTests(SqlitePipeline pipeline)
{
    private Service Service => pipeline.Service;

    [Fact]
    public async Task Approval_list_receipt_and_token_have_the_claims_and_the_same_context_hash()
    {
        var claims = PlatformClaims.GitHub(Guid.NewGuid().ToString("N"));
        claims["nested"] = new JsonObject { ["camelCase"] = new JsonArray(1, "ä") };
        var run = pipeline.GitHub(claims);
        claims["iss"] = LocalIssuer.GitHub;
        var expected = new JsonObject { ["issuer"] = LocalIssuer.GitHub, ["claims"] = claims };

        var ofRun = await DocumentsAsync(run);
        var ofKey = await DocumentsAsync(Key);

        foreach (var workload in ofRun.Select(document => document.GetProperty("workload").GetRawText()))
            JsonNode.DeepEquals(JsonNode.Parse(workload), expected).ShouldBeTrue(workload);
        ofKey.ShouldAllBe(document => document.GetProperty("workload").ValueKind == JsonValueKind.Null);
        ofRun[0].GetProperty("contextHash").GetString().ShouldBe(ofKey[0].GetProperty("contextHash").GetString());
    }

    [Fact]
    public async Task Body_cannot_set_the_workload()
    {
        var body = new { title = "Deploy", workload = new { issuer = LocalIssuer.GitHub, claims = new { } } };

        (await Service.PostAsync(Key, "/api/approvals", body)).ExpectProblem(400, "invalid-request");
    }

    [Fact]
    public async Task Known_actor_is_the_initiator_and_a_different_initiator_cannot_vote_either()
    {
        var actor = await KnownAsync("vera");
        var claimed = User.Approver("carl@company.com");

        var approval = await Service.CreateAsync(pipeline.NewRun("Vera"), new { title = "Deploy", initiator = "user:" + claimed.Name });

        (await approval.Get(actor)).Expect(200).String("initiator").ShouldBe("user:" + actor.Name);
        (await approval.Approve(actor)).ExpectProblem(403, "self-approval");
        (await approval.Approve(claimed)).ExpectProblem(403, "self-approval");
        (await approval.Approve(Ann)).Expect(200);
    }

    [Fact]
    public async Task Unknown_actor_leaves_the_own_initiator_and_cannot_vote_after_a_first_sign_in()
    {
        var run = pipeline.NewRun("newcomer");

        var approval = await Service.CreateAsync(run, new { title = "Deploy", initiator = "user:carl@company.com" });

        (await approval.Get(Root)).String("initiator").ShouldBe("user:carl@company.com");
        (await approval.Approve(User.Approver("newcomer@company.com"))).ExpectProblem(403, "self-approval");
    }

    [Fact]
    public async Task Known_actor_satisfies_a_policy_that_requires_an_initiator()
    {
        await KnownAsync("vera");
        var policy = new { approvers = new[] { "user:" + Ann.Name }, requireInitiator = true };
        (await Service.SendAsync(Root, HttpMethod.Put, "/api/policies/attributed", policy)).Expect(201);
        var body = new { title = "Deploy", policy = "attributed" };

        foreach (var (path, status) in new[] { ("/api/approvals/preview", 200), ("/api/approvals", 201) })
        {
            (await Service.PostAsync(pipeline.NewRun("vera"), path, body)).Expect(status);
            (await Service.PostAsync(pipeline.NewRun("stranger"), path, body)).ExpectProblem(403, "policy-violation");
        }
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Exports_have_the_claims_as_text()
    {
        var claims = PlatformClaims.GitHub(Guid.NewGuid().ToString("N"));
        claims["workflow"] = "Deploy,=1*2";
        var run = pipeline.GitHub(claims);
        await Service.CreateAsync(run, new { title = "Pending" });
        (await (await Service.CreateAsync(run, new { title = "Decided" })).Approve(Ann)).Expect(200);

        var history = await Service.SendAsync(run, HttpMethod.Get, "/api/approvals/history", null, ("Accept", "text/csv"));
        using var export = new HttpRequestMessage(HttpMethod.Get, "/api/audit/export");
        export.Headers.Authorization = new AuthenticationHeaderValue("Bearer", Root.Token);
        using var response = await Service.Client.SendAsync(export);
        await using var archive = new ZipArchive(await response.EnsureSuccessStatusCode().Content.ReadAsStreamAsync());

        foreach (var csv in new[] { history.Text, await ReadAsync("history.csv"), await ReadAsync("pending.csv") })
        {
            csv.ShouldMatch(",workloadIssuer,workloadClaims,(administration,appliedAt,attempts,comments,onBehalfOf,)?service,");
            csv.ShouldContain($",\"{LocalIssuer.GitHub}\",\"{{\"\"");
            csv.ShouldContain("\"\"Deploy,'=1*2\"\"");
        }

        async Task<string> ReadAsync(string name)
        {
            using var reader = new StreamReader(await archive.GetEntry(name)!.OpenAsync());
            return await reader.ReadToEndAsync();
        }
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Erasure_of_a_request_leaves_no_claim_in_any_table_and_keeps_the_run()
    {
        var run = pipeline.NewRun(gitRef: "refs/heads/zebrafish");
        var approval = await Service.CreateAsync(run, new { title = "Deploy", policy = "deploy", context = new { target = "erased" } });
        (await approval.Approve(Ann, new { allowance = new { uses = 1, forMs = 3_600_000 } })).Expect(200);
        (await approval.Post(run, "/redeem", new { audience = "vault" })).Expect(200);
        (await pipeline.TablesWithAsync("zebrafish")).ShouldContain("approval_requests");

        (await approval.Post(Root, "/erase", new { reason = "Asked for" })).Expect(200);

        (await pipeline.TablesWithAsync("zebrafish")).ShouldBeEmpty();
        (await approval.Get(run)).Expect(200).Json.GetProperty("workload").GetProperty("claims").GetRawText().ShouldBe("{}");
        (await approval.Get(pipeline.NewRun())).Expect(404);
    }

    [Theory]
    [Trait("Tier", "CI")]
    [InlineData("known actor", "quagga", "quagga@company.com")]
    [InlineData("unknown actor", "okapi", "okapi@company.com")]
    [InlineData("actor", "pangolin", "pangolin")]
    [InlineData("user_email", "axolotl", "axolotl@example.com")]
    [InlineData("user_login", "narwhal", "narwhal")]
    public async Task Erasure_of_a_person_leaves_no_claim_that_names_them_in_any_table(string namedAs, string login, string person)
    {
        if (namedAs == "known actor")
            await KnownAsync(login);
        // Only the entry for GitHub has an Initiator template.
        var claims = PlatformClaims.GitLab();
        claims[namedAs] = person;
        var run = namedAs.EndsWith(" actor", StringComparison.Ordinal) ? pipeline.NewRun(login) : pipeline.GitLab(claims);
        var approval = await Service.CreateAsync(run, new { title = "Deploy" });
        (await approval.Approve(Ann)).Expect(200);
        (await pipeline.TablesWithAsync(login)).ShouldContain("approval_requests");

        var erasure = await Service.PostAsync(Root, $"/api/people/{person}/erase", new { reason = "Asked for" });

        erasure.Expect(200).Json.GetProperty("erased").GetInt32().ShouldBe(1);
        (await pipeline.TablesWithAsync(login)).ShouldBeEmpty();
    }

    /// <summary>An approver who has used the server before.</summary>
    private async Task<User> KnownAsync(string login)
    {
        var user = User.Approver(login + "@company.com");
        (await Service.GetAsync(user, "/api/me")).Expect(200);
        return user;
    }

    /// <summary>The approval, the list item, the receipt and the redeemed token of a new request.</summary>
    private async Task<JsonElement[]> DocumentsAsync(User requester)
    {
        var approval = await Service.CreateAsync(requester, new { title = "Deploy", policy = "deploy", context = new { build = 7 } });
        var approved = (await approval.Approve(Ann)).Expect(200);
        var list = (await Service.GetAsync(requester, "/api/approvals/history?q=" + approval.Id)).Expect(200);
        var receipt = (await approval.Get(requester, "/receipt")).Expect(200);
        var token = (await approval.Post(requester, "/redeem", new { audience = "vault" })).Expect(200).String("token");
        return [approved.Json, list.Json.GetProperty("items")[0], JwtText.Claims(receipt.Text), JwtText.Claims(token)];
    }
}
