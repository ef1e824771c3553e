using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using static Approvals.Host.Tests.Auth.Workloads.Pipeline;

namespace Approvals.Host.Tests.Auth.Workloads;

/// <summary>What a workload entry handles without further settings.</summary>
[Collection(WithSqlitePipeline.Name)]
[Trait("Tier", "CI")]
public sealed class ShortestEntryTests(SqlitePipeline pipeline)
{
    private static readonly object IsMain = new { claim = "/ref", op = "eq", value = "refs/heads/main" };

    private readonly string id = Guid.NewGuid().ToString("N");
    private readonly Service service = pipeline.Service;

    [Fact]
    public async Task Person_who_reruns_a_job_cannot_approve_it()
    {
        var (ann, bob) = (await KnownAsync("a"), await KnownAsync("b"));
        await PutAsync(new { requireInitiator = true });

        var body = new { title = "Deploy", policy = id, initiator = $"user:b{id}" };
        var approval = await service.CreateAsync(pipeline.NewRun("a" + id), body);

        (await approval.Approve(bob)).ExpectProblem(403, "self-approval");
        (await approval.Approve(ann)).ExpectProblem(403, "self-approval");
        (await approval.Approve(Ann)).Expect(200).String("initiator").ShouldBe("user:" + ann.Name);
    }

    [Fact]
    public async Task Only_a_known_person_satisfies_a_policy_that_requires_an_initiator()
    {
        await PutAsync(new { requireInitiator = true });
        var run = pipeline.NewRun("nobody");

        var refusal = await service.PostAsync(run, "/api/approvals", new { title = "Deploy", policy = id, initiator = "user:nobody" });

        refusal.ExpectProblem(403, "policy-violation");
        refusal.String("detail").ShouldContain("Integrations:GitHub:Users:nobody");
        var bob = await KnownAsync("b");
        var mapped = await service.CreateAsync(run, new { title = "Deploy", policy = id, initiator = $"user:b{id}" });
        (await mapped.Get(Root)).String("initiator").ShouldBe("user:" + bob.Name);
    }

    [Fact]
    public async Task Login_satisfies_a_policy_that_requires_an_initiator_but_verifies_nobody()
    {
        await PutAsync(new { requireInitiator = true });
        var ann = await KnownAsync("a");
        var run = pipeline.NewRun("acme" + id);
        var body = new { title = "Deploy", policy = id, initiator = $"user:acme{id}", alsoStartedBy = (string[])["user:new@company.com"] };
        (await service.PostAsync(run, "/api/approvals", body)).ExpectProblem(403, "policy-violation");

        (await service.SendAsync(Root, HttpMethod.Patch, "/api/people/" + ann.Name, new { logins = new[] { "acme" + id } })).Expect(200);
        var approval = await service.CreateAsync(run, body);

        (await approval.Get(Root)).String("initiator").ShouldBe($"user:acme{id}");
        (await approval.Approve(ann)).ExpectProblem(403, "self-approval");
    }

    [Theory]
    [InlineData("push", false)]
    [InlineData("pull_request_target", true)]
    [InlineData("workflow_run", true)]
    [InlineData("issue_comment", true)]
    public async Task Claims_of_a_run_that_outsiders_can_start_skip_no_stage(string start, bool isOutsider)
    {
        var rules = new[] { new { from = new[] { "user:" + Ann.Name }, min = 1 } };
        var security = new[] { new { from = new[] { "group:security" }, min = 1 } };
        object[] stages = [new { rules }, new { name = "Security", rules = security, when = new { not = IsMain } }];
        await PutAsync(new { stages });

        var approval = await service.CreateAsync(GitHub("event_name", start), new { title = "Deploy", policy = id });

        (await approval.Get(Root)).Json.GetProperty("stages").GetArrayLength().ShouldBe(isOutsider ? 2 : 1);
        var page = (await service.GetAsync(Ann, $"/approvals/{approval.Id}")).Text;
        page.Contains($"Outsiders can start this run. Its event is {start}", StringComparison.Ordinal).ShouldBe(isOutsider);
        page.Contains("its claims are not trusted", StringComparison.Ordinal).ShouldBe(isOutsider);
    }

    [Theory]
    [InlineData("autoApprove", "pending")]
    [InlineData("autoReject", "rejected")]
    public async Task Claims_of_a_merge_request_can_reject_but_not_approve(string rule, string status)
    {
        var when = new { claim = "/ref", op = "eq", value = "main" };
        await PutAsync(rule == "autoApprove" ? new { autoApprove = when } : new { autoReject = new[] { new { when, reason = "No." } } });
        var claims = PlatformClaims.GitLab(id);
        claims["pipeline_source"] = "merge_request_event";

        var approval = await service.CreateAsync(pipeline.GitLab(claims), new { title = "Deploy", policy = id });

        (await approval.Get(Root)).String("status").ShouldBe(status);
    }

    [Fact]
    public async Task Conditions_read_the_groups_and_identities_of_a_GitLab_user_which_are_not_recorded()
    {
        var isMember = new { claim = "/groups_direct/169", op = "startsWith", value = "acme/" };
        var isLinked = new { claim = "/user_identities/0/provider", op = "eq", value = "github" };
        await PutAsync(new { autoApprove = new { all = new object[] { isMember, isLinked } } });
        var claims = PlatformClaims.GitLab(id);
        claims["groups_direct"] = new JsonArray([.. Enumerable.Range(0, 170).Select(n => JsonValue.Create($"acme/secret-team-{id}-{n}"))]);
        claims["user_identities"] = JsonNode.Parse($$"""[{"provider": "github", "extern_uid": "secret-team-{{id}}"}]""");

        var approval = await service.CreateAsync(pipeline.GitLab(claims), new { title = "Deploy", policy = id });

        (await approval.Get(Root)).String("status").ShouldBe("approved");
        (await pipeline.TablesWithAsync($"secret-team-{id}")).ShouldBeEmpty();
    }

    [Fact]
    public async Task Verified_facts_show_the_file_of_a_workflow_instead_of_its_name()
    {
        var claims = PlatformClaims.GitHub(id);
        claims["workflow"] = "Deploy production (reviewed)";
        claims["workflow_ref"] = "acme/shop/.github/workflows/scratch.yml@refs/heads/main";
        var approval = await service.CreateAsync(pipeline.GitHub(claims), new { title = "Deploy" });

        var page = (await service.GetAsync(Ann, $"/approvals/{approval.Id}")).Text;

        var keyClaims = page[page.IndexOf("verified-claims", StringComparison.Ordinal)..].Split("</dl>")[0];
        keyClaims.ShouldContain("scratch.yml");
        keyClaims.ShouldNotContain("reviewed");
    }

    private User GitHub(string claim, string value)
    {
        var claims = PlatformClaims.GitHub(id);
        claims[claim] = value;
        return pipeline.GitHub(claims);
    }

    private async Task PutAsync(object policy) =>
        (await service.SendAsync(Root, HttpMethod.Put, $"/api/policies/{id}", policy)).Expect(201);

    private async Task<User> KnownAsync(string prefix)
    {
        var user = User.Approver($"{prefix}{id}@company.com");
        (await service.GetAsync(user, "/api/me")).Expect(200);
        return user;
    }
}
