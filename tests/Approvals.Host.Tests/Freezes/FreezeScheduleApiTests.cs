using System.Text.Json;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Freezes;

/// <summary>The operator uses one node and everyone else another. Each test freezes only its own policy.</summary>
[Collection(WithTokenIssuingNodes.Name)]
public sealed class FreezeScheduleApiTests(TokenIssuingNodes nodes) : IAsyncLifetime
{
    private const string Route = "/api/freeze-schedules";

    private static readonly User Root = User.Of("root@company.com", ["operator"]);
    private static readonly User Ann = User.Approver("ann@company.com");

    private readonly string policy = Guid.NewGuid().ToString("N");
    private readonly object[] weekly = [TestFreezes.SpanAround(TimeProvider.System.GetUtcNow())];

    private User Ci => User.Of($"{policy}@company.com", ["requester"]);

    private object Body => new { reason = "Weekend", policies = (string[])[policy], timeZone = "UTC", weekly };

    public async Task InitializeAsync() => (await PutPolicyAsync(TimeSpan.FromHours(1))).Expect(201);

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task Schedule_holds_requests_on_every_node_until_it_is_removed()
    {
        var id = (await nodes.Two.PostAsync(Root, Route, Body)).Expect(201).String("id");
        var request = await nodes.One.CreateAsync(Ci, new { title = "Deploy", policy });

        (await request.Approve(Ann)).Json.GetProperty("hold").GetProperty("reason").GetString().ShouldBe("Weekend");
        var next = (await FindAsync(Ann, id)).GetProperty("next");
        (next.GetProperty("active").GetBoolean(), next.GetProperty("scheduleId").GetString()).ShouldBe((true, id));
        (await nodes.One.SendAsync(Ann, HttpMethod.Delete, $"{Route}/{id}")).Expect(403);
        (await nodes.Two.SendAsync(Root, HttpMethod.Delete, $"{Route}/{id}")).Expect(204);

        (await request.Decided(Ci)).Cause.ShouldBe("votes");
        (await nodes.One.GetAsync(Ann, "/api/freezes")).Text.ShouldNotContain(id);
        (await nodes.One.GetAsync(Ann, Route)).Text.ShouldNotContain(id);
    }

    [Fact]
    public async Task Operators_are_warned_while_the_validity_is_shorter_than_the_freeze()
    {
        var created = (await nodes.Two.PostAsync(Root, Route, Body)).Expect(201);

        created.Json.GetProperty("warnings")[0].GetString()!
            .ShouldStartWith($"The freeze lasts up to 3 days, which outlasts the validity of {policy} (1 h).");
        (await FindAsync(Ann, created.String("id"))).GetProperty("warnings").GetArrayLength().ShouldBe(0);
        (await PutPolicyAsync(TimeSpan.FromDays(4))).Expect(200);
        (await FindAsync(Root, created.String("id"))).GetProperty("warnings").GetArrayLength().ShouldBe(0);
    }

    [Fact]
    public async Task Policy_cannot_be_deleted_even_if_all_occurrences_were_lifted()
    {
        var id = (await nodes.Two.PostAsync(Root, Route, Body)).Expect(201).String("id");
        while ((await FindAsync(Root, id)).GetProperty("next") is { ValueKind: JsonValueKind.Object } next)
            (await nodes.Two.SendAsync(Root, HttpMethod.Delete, $"/api/freezes/{next.GetProperty("id")}")).Expect(204);

        (await DeletePolicyAsync()).Expect(403).Text.ShouldContain("Remove the schedule first.");
        (await nodes.Two.SendAsync(Root, HttpMethod.Delete, $"{Route}/{id}")).Expect(204);
        (await DeletePolicyAsync()).Expect(204);

        Task<Reply> DeletePolicyAsync() => nodes.One.SendAsync(Root, HttpMethod.Delete, "/api/policies/" + policy);
    }

    [Fact]
    public async Task Retry_creates_one_schedule_and_invalid_calls_create_none()
    {
        var key = ("Idempotency-Key", policy);
        var id = (await nodes.One.SendAsync(Root, HttpMethod.Post, Route, Body, key)).Expect(201).String("id");

        (await nodes.Two.SendAsync(Root, HttpMethod.Post, Route, Body, key)).Expect(200).String("id").ShouldBe(id);
        var other = new { reason = "Weekend", policies = (string[])[policy], timeZone = "Europe/Berlin", weekly };
        (await nodes.Two.SendAsync(Root, HttpMethod.Post, Route, other, key)).Expect(422);
        (await nodes.Two.PostAsync(Root, Route, other with { policies = ["typo"] })).Expect(400).Text.ShouldContain("does not exist");
        (await nodes.Two.PostAsync(Root, Route, other with { timeZone = "Berlin" })).Expect(400).Text.ShouldContain("Did you mean");
        (await nodes.Two.PostAsync(Ann, Route, Body)).Expect(403);
    }

    [Fact]
    public async Task Identical_schedule_is_created_once_until_it_is_removed()
    {
        var replies = await Task.WhenAll(nodes.One.PostAsync(Root, Route, Body), nodes.Two.PostAsync(Root, Route, Body));

        var id = replies.Select(reply => reply.String("id")).Distinct().ShouldHaveSingleItem();
        (await nodes.One.PostAsync(Root, Route, Body)).Expect(200).String("id").ShouldBe(id);
        (await nodes.Two.SendAsync(Root, HttpMethod.Delete, $"{Route}/{id}")).Expect(204);
        (await nodes.One.PostAsync(Root, Route, Body)).Expect(201).String("id").ShouldNotBe(id);
    }

    private Task<Reply> PutPolicyAsync(TimeSpan validity) => nodes.One.SendAsync(Root, HttpMethod.Put, "/api/policies/" + policy, new
    {
        requesters = (string[])[$"user:{Ci.Name}"],
        approvers = (string[])["user:ann@company.com"],
        validForMs = (long)validity.TotalMilliseconds,
    });

    private async Task<JsonElement> FindAsync(User user, string id) => (await nodes.One.GetAsync(user, Route)).Json.GetProperty("items")
        .EnumerateArray().Single(schedule => schedule.GetProperty("id").GetString() == id);
}
