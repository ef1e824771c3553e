using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Application.Reading;
using Approvals.Application.Silence;
using Approvals.Domain.Silence;
using Approvals.Host.Tests.Accounts;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Silence;

/// <summary>The evidence that a whole server reads for a timeout that treats silence as consent.</summary>
public sealed class TimeoutOutcomeTests
{
    private const string Ann = "user:ann@example.com";

    /// <summary>The request's final period begins at its creation, and the test ends before its deadline.</summary>
    private const string WithinTheMinute = """ "timeoutMs":60000 """;

    private static readonly string Rita = Tokens.Create("rita@example.com", ["requester"], []);

    [MatrixTheory]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Policy_that_asks_an_unknown_group_rejects_and_a_plain_request_for_an_unknown_name_approves(string provider)
    {
        await using var site = await LocalSite.StartAsync(provider);
        await PutPolicyAsync(site, """ "approvers":["group:securty"],"timeoutMs":1000 """);

        var underPolicy = await AskAsync(site, """ "policy":"veto" """);
        var plain = await AskAsync(site, $$""" "approvers":["{{Ann}}"],"timeoutMs":1000,"timeoutAction":"approve" """);

        (await DecisionAsync(site, underPolicy)).GetProperty("reason").GetString()!.ShouldContain("1 missing from group:securty");
        (await DecisionAsync(site, plain)).GetProperty("outcome").GetString().ShouldBe("approved");
    }

    [MatrixTheory(CiCases = 1)]
    [Trait("Tier", "CI")]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Stage_after_a_silent_one_gets_its_full_time_and_the_cause_stays_timeout(string provider)
    {
        await using var site = await LocalSite.StartAsync(provider);
        (await site.JoinAsync("lead@example.com")).Dispose();
        using var cfo = await site.JoinAsync("cfo@example.com");
        await PutPolicyAsync(site, """
            "stages":[{"name":"Lead","timeoutMs":1000,"rules":[{"from":["user:lead@example.com"]}]},
                      {"name":"CFO","timeoutMs":3600000,"rules":[{"from":["user:cfo@example.com"]}]}]
            """);
        var id = await AskAsync(site, """ "policy":"veto" """);

        JsonElement request = default;
        await Eventually.Async(async () =>
        {
            request = (await site.CallAsync(Rita, HttpMethod.Get, $"/api/approvals/{id}")).Json;
            return request.GetProperty("version").GetInt32() > 1;
        });

        $"{request.GetProperty("status")} {request.GetProperty("stage")}".ShouldBe("pending 1");
        var time = request.GetProperty("deadline").GetDateTimeOffset() - request.GetProperty("updatedAt").GetDateTimeOffset();
        time.ShouldBe(TimeSpan.FromHours(1));
        var decision = (await cfo.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve")).Json.GetProperty("decision");
        $"{decision.GetProperty("outcome")} {decision.GetProperty("cause")}".ShouldBe("approved timeout");
    }

    [MatrixTheory(CiCases = 1)]
    [Trait("Tier", "CI")]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Only_a_member_who_was_present_throughout_counts(string provider)
    {
        await using var site = await LocalSite.StartAsync(provider);
        using var ann = await site.JoinAsync("ann@example.com", groups: ["release"]);
        await PutPolicyAsync(site, $$""" "approvers":["group:release"],{{WithinTheMinute}} """);
        var id = await AskAsync(site, """ "policy":"veto" """);
        (await ObstacleAsync(site, id)).ShouldBeNull();

        var now = TimeProvider.System.GetUtcNow();
        var outOfOffice = new { from = now.AddDays(-1), to = now.AddDays(1), @delegate = "user:rita@example.com" };
        (await ann.CallAsync(HttpMethod.Put, "/api/preferences", new { outOfOffice })).Status.ShouldBe(200);
        (await ObstacleAsync(site, id)).ShouldBe(SilenceObstacle.TooFewApprovers);

        (await site.JoinAsync("bob@example.com", groups: ["release"])).Dispose();
        (await ObstacleAsync(site, id)).ShouldBe(SilenceObstacle.TooFewApprovers);
        (await ObstacleAsync(site, await AskAsync(site, """ "policy":"veto" """))).ShouldBeNull();
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Large_group_is_read_past_its_members_who_cannot_vote()
    {
        await using var site = await LocalSite.StartAsync("sqlite");
        for (var number = 0; number < 20; number++)
            await site.InviteAsync($"invited{number}@example.com", groups: ["release"]);
        await PutPolicyAsync(site, $$""" "approvers":["group:release"],{{WithinTheMinute}} """);
        (await ObstacleAsync(site, await AskAsync(site, """ "policy":"veto" """))).ShouldBe(SilenceObstacle.TooFewApprovers);

        (await site.JoinAsync("zoe@example.com", groups: ["release"])).Dispose();

        (await ObstacleAsync(site, await AskAsync(site, """ "policy":"veto" """))).ShouldBeNull();
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Erased_person_is_not_a_name_that_was_never_known()
    {
        await using var site = await LocalSite.StartAsync("sqlite");
        (await site.JoinAsync("ann@example.com")).Dispose();
        const string Erase = "/api/people/ann@example.com/erase";
        var erased = await site.CallAsync(LocalSite.Operator, HttpMethod.Post, Erase, new { reason = "Left" });
        erased.Status.ShouldBe(200, erased.Text);

        var id = await AskAsync(site, $$""" "approvers":["{{Ann}}"],"timeoutAction":"approve",{{WithinTheMinute}} """);

        (await ObstacleAsync(site, id)).ShouldBe(SilenceObstacle.TooFewApprovers);
    }

    [Theory]
    [Trait("Tier", "CI")]
    [InlineData(false, "approved")]
    [InlineData(true, "rejected")]
    public async Task Shared_destination_stands_for_its_group_unless_the_server_manages_groups(bool hasLocalGroup, string outcome)
    {
        var mailbox = new Mailbox();
        await using var site = await LocalSite.StartAsync("sqlite", mailbox, ("Channels:Groups:security:Emails:0", "security@example.com"));
        if (hasLocalGroup)
            (await site.JoinAsync("ann@example.com", groups: ["release"])).Dispose();
        await PutPolicyAsync(site, $$""" "approvers":["group:security"],"notifyChannels":["email"],{{WithinTheMinute}} """);
        var id = await AskAsync(site, """ "policy":"veto" """);
        await Eventually.Async(async () =>
            !0L.Equals(await site.SqlAsync("SELECT count(*) FROM approval_notifications WHERE channel = 'email' AND status = 'sent'")));

        var services = site.Host.Services;
        var request = (await services.GetRequiredService<IApprovalReader>().FindAsync(id, default))!;
        var evidence = await services.GetRequiredService<ISilenceEvidenceReader>().ReadAsync(request, default);

        (SilenceRule.Evaluate(request, evidence, request.Deadline!.Value).Passes ? "approved" : "rejected").ShouldBe(outcome);
    }

    private static async Task PutPolicyAsync(LocalSite site, string terms)
    {
        var policy = JsonNode.Parse($$"""{"timeoutAction":"approve",{{terms}}}""");
        var stored = await site.CallAsync(LocalSite.Operator, HttpMethod.Put, "/api/policies/veto", policy);
        stored.Status.ShouldBe(201, stored.Text);
    }

    private static async Task<Guid> AskAsync(LocalSite site, string terms)
    {
        var created = await site.CallAsync(Rita, HttpMethod.Post, "/api/approvals", JsonNode.Parse($$"""{"title":"Deploy",{{terms}}}"""));
        created.Status.ShouldBe(201, created.Text);
        return created.Json.GetProperty("id").GetGuid();
    }

    private static async Task<JsonElement> DecisionAsync(LocalSite site, Guid id) =>
        (await site.CallAsync(Rita, HttpMethod.Get, $"/api/approvals/{id}/decision?wait=60")).Json.GetProperty("decision");

    private static async Task<SilenceObstacle?> ObstacleAsync(LocalSite site, Guid id)
    {
        var request = await site.Host.Services.GetRequiredService<IApprovalReader>().FindAsync(id, default);
        return (await site.Host.Services.GetRequiredService<SilenceEvidenceReader>().ForecastAsync(request!, default))!.Obstacle;
    }
}
