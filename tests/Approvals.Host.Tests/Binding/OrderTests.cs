using System.Text;
using System.Text.Json;
using Approvals.Domain;
using Approvals.Host.Tests.Support.Api;

namespace Approvals.Host.Tests.Binding;

/// <summary>The order of checks: an unknown caller gets 401 before the request is read, then malformed requests are refused, then the expensive checks run.</summary>
public sealed class OrderTests(ApiHost host) : IClassFixture<ApiHost>
{
    private const string SomeId = "0199a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5b";

    /// <summary>A create body with 20 stages, 20 rules in each stage and 50 principals in each rule.</summary>
    private static readonly string LargeCreateBody = JsonSerializer.Serialize(new
    {
        title = "t",
        stages = Enumerable.Range(0, 20).Select(stage => new
        {
            rules = Enumerable.Range(0, 20).Select(rule => new { from = Enumerable.Range(0, 50).Select(i => $"user:u{(stage * 7 + rule * 11 + i) % 2000}"), min = 10 }),
        }),
    });

    public static TheoryData<string, string, string> Bodies => new()
    {
        { "POST", "/api/approvals", """{"title":""}""" },
        { "POST", "/api/approvals", """{"unknown":1}""" },
        { "POST", "/api/approvals/batch", """{"decisions":[]}""" },
        { "POST", $"/api/approvals/{SomeId}/approve", """{"revision":"x"}""" },
        { "POST", $"/api/approvals/{SomeId}/reject", "{}" },
        { "DELETE", $"/api/approvals/{SomeId}/vote", """{"x":1}""" },
        { "POST", $"/api/approvals/{SomeId}/delegate", "{}" },
        { "DELETE", $"/api/approvals/{SomeId}/delegate", "[]" },
        { "POST", $"/api/approvals/{SomeId}/cancel", """{"reason":7}""" },
        { "POST", $"/api/approvals/{SomeId}/start", "{}" },
        { "POST", $"/api/approvals/{SomeId}/collect", "{}" },
        { "POST", $"/api/approvals/{SomeId}/override", "{}" },
        { "POST", $"/api/approvals/{SomeId}/remind", "[]" },
        { "POST", $"/api/approvals/{SomeId}/comments", "{}" },
        { "POST", "/api/approvals/nonsense/comments", "{}" },
        { "PUT", "/api/preferences", """{"channels":7}""" },
        { "POST", "/api/cluster/drain", """{"node":7}""" },
        { "POST", "/api/approvals", "" },
    };

    [Theory]
    [MemberData(nameof(Bodies))]
    public async Task Anonymous_caller_gets_401_before_the_body_is_validated(string method, string path, string body)
    {
        using var stranger = await host.Anonymous().SendAsync(method, path, body);

        await stranger.ShouldBeProblemAsync(401, "unauthenticated");
    }

    [Theory]
    [MemberData(nameof(Bodies))]
    public async Task Anonymous_caller_gets_401_for_malformed_JSON_headers_and_content_types(string method, string path, string body)
    {
        body.ShouldNotBeNull();
        using var form = new StringContent("title=t", Encoding.UTF8, "application/x-www-form-urlencoded");
        using var formRequest = new HttpRequestMessage(new HttpMethod(method), path) { Content = form };
        using var json = await host.Anonymous().SendAsync(method, path, "{\"a\":");
        using var twice = await host.Anonymous().SendAsync(method, path, "{\"a\":1,\"a\":2}");
        using var key = await host.Anonymous().SendAsync(method, path, "{}", ("Idempotency-Key", "a b"));
        using var type = await host.Anonymous().SendAsync(formRequest);

        await json.ShouldBeProblemAsync(401, "unauthenticated");
        await twice.ShouldBeProblemAsync(401, "unauthenticated");
        await key.ShouldBeProblemAsync(401, "unauthenticated");
        await type.ShouldBeProblemAsync(401, "unauthenticated");
    }

    [Theory]
    [MemberData(nameof(Bodies))]
    public async Task Body_that_is_too_large_returns_413_to_a_known_caller_and_401_to_an_anonymous_one(string method, string path, string body)
    {
        body.ShouldNotBeNull();
        var large = "{\"title\":\"" + new string('x', 300 * 1024) + "\"}";
        using var stranger = await host.Anonymous().SendAsync(method, path, large);
        using var known = await host.As("ci").SendAsync(method, path, large);

        await stranger.ShouldBeProblemAsync(401, "unauthenticated");
        await known.ShouldBeProblemAsync(413, "too-large");
    }

    [Fact]
    public async Task Create_with_20000_principals_is_refused_for_their_number()
    {
        Encoding.UTF8.GetByteCount(LargeCreateBody).ShouldBeInRange(150 * 1024, 256 * 1024);
        using var stranger = await host.Anonymous().PostAsync("/api/approvals", LargeCreateBody);
        using var caller = await host.As("ci").PostAsync("/api/approvals", LargeCreateBody);

        await stranger.ShouldBeProblemAsync(401, "unauthenticated");
        await caller.ShouldBeProblemAsync(400, "invalid-request");
        (await caller.JsonAsync()).GetProperty("errors").GetProperty("stages")[0].GetString().ShouldNotBeNull().ShouldContain("at most 500 principals");
    }

    [Fact]
    public async Task Comment_repeated_with_its_key_after_an_escalation_returns_200()
    {
        var id = await host.As("ci").CreateAsync("""{"title":"t","approvers":["user:ann"],"escalation":[{"afterMs":60000,"to":["user:cto"]}]}""");
        using var first = await host.As("ann").PostAsync($"/api/approvals/{id}/comments", """{"text":"When?"}""", ("Idempotency-Key", "c1"));
        host.World.Now += TimeSpan.FromMinutes(1);

        using var again = await host.As("ann").PostAsync($"/api/approvals/{id}/comments", """{"text":"When?"}""", ("Idempotency-Key", "c1"));

        ((int)first.StatusCode).ShouldBe(201);
        ((int)again.StatusCode).ShouldBe(200);
        var approval = await again.JsonAsync();
        approval.GetProperty("escalationLevel").GetInt32().ShouldBe(1);
        approval.GetProperty("comments").GetArrayLength().ShouldBe(1);
    }

    [Fact]
    public async Task Comments_after_the_decision_are_accepted_up_to_200_and_the_deadline_stays()
    {
        var id = await host.As("ci").CreateAsync("""{"title":"t","approvers":["user:ann"],"timeoutMs":60000}""");
        using var vote = await host.As("ann").PostAsync($"/api/approvals/{id}/approve");
        (await vote.JsonAsync()).GetProperty("deadline").GetDateTimeOffset().ShouldBe(host.World.Now.AddMinutes(1));
        for (var i = 0; i < Approvals.Domain.Limits.Comments; i++)
        {
            using var one = await host.As("ann").PostAsync($"/api/approvals/{id}/comments", """{"text":"Why?"}""", ("Idempotency-Key", $"k{i}"));
            ((int)one.StatusCode).ShouldBe(201);
        }

        using var tooMany = await host.As("ann").PostAsync($"/api/approvals/{id}/comments", """{"text":"Why?"}""");
        using var repeat = await host.As("ann").PostAsync($"/api/approvals/{id}/comments", """{"text":"Why?"}""", ("Idempotency-Key", "k0"));

        await tooMany.ShouldBeProblemAsync(409, "too-many");
        ((int)repeat.StatusCode).ShouldBe(200);
        (await repeat.JsonAsync()).GetProperty("comments").GetArrayLength().ShouldBe(200);
    }

    [Fact]
    public async Task List_item_omits_comments_and_a_large_context_and_the_approval_has_both()
    {
        var large = new string('x', ApprovalView.MaxContextInList);
        var id = await host.As("ci").CreateAsync("{\"title\":\"t\",\"workflowId\":\"large\",\"approvers\":[\"user:ann\"],\"context\":{\"a\":\"" + large + "\"}}");
        await host.As("ci").CreateAsync("""{"title":"t","workflowId":"large","approvers":["user:ann"],"context":{"a":1}}""");
        using var comment = await host.As("ann").PostAsync($"/api/approvals/{id}/comments", """{"text":"Why?"}""");

        using var list = await host.As("ann").GetAsync("/api/approvals/pending?workflowId=large&sort=created");
        using var one = await host.As("ann").GetAsync($"/api/approvals/{id}");

        var items = (await list.JsonAsync()).GetProperty("items");
        items.GetArrayLength().ShouldBe(2);
        items.EnumerateArray().ShouldAllBe(item => !Has(item, "comments") && Has(item, "contextHash"));
        items[0].GetProperty("context").ValueKind.ShouldBe(JsonValueKind.Null);
        items[0].GetProperty("contextOmitted").GetBoolean().ShouldBeTrue();
        items[1].GetProperty("context").GetProperty("a").GetInt32().ShouldBe(1);
        items[1].GetProperty("contextOmitted").GetBoolean().ShouldBeFalse();
        var whole = await one.JsonAsync();
        whole.GetProperty("context").GetProperty("a").GetString().ShouldBe(large);
        whole.GetProperty("comments").GetArrayLength().ShouldBe(1);
        whole.TryGetProperty("contextOmitted", out _).ShouldBeFalse();
    }

    private static bool Has(JsonElement item, string name) => item.TryGetProperty(name, out _);
}
