using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using static Approvals.Host.Tests.Auth.Workloads.Pipeline;

namespace Approvals.Host.Tests.Auth.Workloads;

/// <summary>Conditions on facts through the API, for users, API keys and workload tokens.</summary>
[Collection(WithSqlitePipeline.Name)]
public sealed class InitiatorFactTests(SqlitePipeline pipeline)
{
    private static readonly object IsLead = new { fact = "/initiator/groups", op = "contains", value = "group:leads" };
    private static readonly object AnyHour = new { fact = "/time/hour", op = "ge", value = 0 };

    private readonly string id = Guid.NewGuid().ToString("N");
    private readonly Service service = pipeline.Service;

    private User Lead => User.Of(id + "@company.com", ["requester"], "leads", "works-council");

    [Fact]
    public async Task Initiator_whom_a_request_merely_names_gains_nothing()
    {
        var isNamed = new { fact = "/initiator/name", op = "eq", value = "user:" + Lead.Name };
        await PutAsync(new { autoApprove = new { any = new[] { IsLead, isNamed } } });
        var outsider = PlatformClaims.GitHub(id, id);
        outsider["event_name"] = "pull_request_target";

        (await StatusAsync(Lead)).ShouldBe("approved");
        (await StatusAsync(pipeline.NewRun(id))).ShouldBe("approved");
        (await StatusAsync(Key, "user:" + Lead.Name)).ShouldBe("pending");
        (await StatusAsync(pipeline.NewRun("nobody"), "user:" + id)).ShouldBe("pending");
        (await StatusAsync(pipeline.GitHub(outsider))).ShouldBe("pending");
    }

    [Theory]
    [InlineData(3, "approved")]
    [InlineData(5, "pending")]
    public async Task Groups_of_an_actor_are_unknown_after_the_trust_period(int hours, string status)
    {
        await PutAsync(new { autoApprove = new { any = new[] { IsLead, new { not = IsLead } } } });
        await StatusAsync(User.Issued(TimeProvider.System.GetUtcNow().AddHours(-hours), Lead.Name, ["requester"], "leads"));

        (await StatusAsync(pipeline.NewRun(id))).ShouldBe(status);
    }

    [Fact]
    public async Task Retry_finds_its_request_but_another_actor_does_not_inherit_it()
    {
        await PutAsync(new { autoApprove = IsLead });
        await StatusAsync(Lead);

        var first = (await AskAsync(id)).Expect(201);
        var other = (await AskAsync("nobody")).Expect(201);

        (first.String("status"), other.String("status")).ShouldBe(("approved", "pending"));
        (await AskAsync(id)).Expect(200).String("id").ShouldBe(first.String("id"));
        (await AskAsync("nobody")).Expect(200).String("id").ShouldBe(other.String("id"));

        Task<Reply> AskAsync(string actor) => service.SendAsync(
            pipeline.GitHub(PlatformClaims.GitHub(id, actor)), HttpMethod.Post, "/api/approvals", new { title = "Deploy", policy = id },
            ("Idempotency-Key", "deploy"));
    }

    [Fact]
    public async Task Request_shows_only_the_tested_membership_until_it_is_erased()
    {
        const string Reason = "the verified initiator is in the group leads";
        await PutAsync(new { stages = new[] { new { name = "Peer", when = IsLead, rules = new[] { new { min = 1 } } } } });
        var approval = await service.CreateAsync(Lead, new { title = "Deploy", policy = id });

        (await service.GetAsync(Root, "/approvals/" + approval.Id)).Expect(200).Text.ShouldContain(Reason);
        var audit = (await approval.Get(Root, "/audit")).Expect(200).Text;
        audit.ShouldContain("checkedGroups");
        audit.ShouldNotContain("works-council");

        (await approval.Approve(Ann)).Expect(200);
        (await approval.Get(Root, "/receipt")).Expect(200).Text.ShouldNotContain("checkedGroups");
        (await approval.Post(Root, "/erase", new { reason = "Requested" })).Expect(200);

        (await approval.Get(Root)).Expect(200).Text.ShouldNotContain(Reason);
        (await pipeline.TablesWithAsync($"\"name\":\"user:{Lead.Name}\",\"groups\"")).ShouldBeEmpty();
    }

    [Fact]
    public async Task Time_facts_require_a_policy_but_relative_times_do_not()
    {
        var example = new { name = "Night", at = "2027-01-01T03:00:00+01:00", expect = new { status = "approved" } };
        await PutAsync(new { timeZone = "Europe/Berlin", autoApprove = AnyHour, examples = new[] { example } });
        var isPast = new { path = "/date", op = "lt", value = new { now = "P0D" } };
        var relative = new { title = "A", context = new { date = "2000-01-01" }, autoApprove = isPast };

        (await StatusAsync(Key)).ShouldBe("approved");
        (await service.PostAsync(Key, "/api/approvals", relative)).Expect(201).String("status").ShouldBe("approved");
        var refusal = await service.PostAsync(Key, "/api/approvals", new { title = "A", autoApprove = AnyHour });
        refusal.Expect(400).Text.ShouldContain("timeZone");
    }

    private async Task PutAsync(object policy) =>
        (await service.SendAsync(Root, HttpMethod.Put, "/api/policies/" + id, policy)).Expect(201);

    private async Task<string> StatusAsync(User caller, string? initiator = null)
    {
        var body = new { title = "Deploy", policy = id, initiator };
        var preview = (await service.PostAsync(caller, "/api/approvals/preview", body)).Expect(200).String("status");
        (await service.PostAsync(caller, "/api/approvals", body)).Expect(201).String("status").ShouldBe(preview);
        return preview;
    }
}
