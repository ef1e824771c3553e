using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Api.OpenApi;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.OpenApi;

/// <summary>Compares the OpenAPI document with the running service: the responses of every operation must match their schemas.</summary>
[Trait("Tier", "CI")]
public sealed class ResponseSchemaTests(SqliteServices services) : IClassFixture<SqliteServices>, IAsyncLifetime
{
    /// <summary>Signals all sessions first and then waits for them together, because pg_terminate_backend would wait 100 ms for each one.</summary>
    private const string EndSessions = """
        DO $$
        DECLARE pids int[] := ARRAY(SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid());
        BEGIN
          PERFORM pg_terminate_backend(pid) FROM unnest(pids) pid;
          WHILE EXISTS (SELECT FROM pg_stat_activity WHERE pid = ANY (pids)) LOOP
            PERFORM pg_sleep(0.002), pg_stat_clear_snapshot();
          END LOOP;
        END $$
        """;

    private static readonly User Ci = User.Of("ci@company.com", ["requester"]);
    private static readonly User Ann = User.Approver("ann@company.com", "security");
    private static readonly User Bob = User.Approver("bob@company.com", "security");
    private static readonly User Carl = User.Approver("carl@company.com");
    private static readonly User Root = User.Of("root@company.com", ["operator", "requester"]);

    private Service service = services.One;
    private Func<Task> before = () => Task.CompletedTask;
    private readonly SortedSet<string> seen = new(StringComparer.Ordinal);
    private string text = "";
    private ApiDescription described = null!;

    public async Task InitializeAsync()
    {
        text = await service.Client.GetStringAsync("/openapi/v1.json");
        described = new ApiDescription(text);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public Task OpenApi_schema_matches_the_response_of_every_operation() => CallEveryOperationAsync();

    /// <summary>So does PostgreSQL when it restarts or limits the time of idle sessions, and the caller must not notice.</summary>
    [Fact]
    [Trait("Tier", "Release")]
    public async Task Every_operation_succeeds_right_after_PostgreSQL_has_ended_all_sessions()
    {
        var database = await PreparedDatabase.OnPostgresAsync();
        await using var node = service = new Service("postgres", database);
        _ = node.Client;
        before = () => PostgresServer.ExecuteAsync(database, EndSessions);
        await CallEveryOperationAsync();
    }

    private async Task CallEveryOperationAsync()
    {
        var id = await AskAsync();
        await Call(200, Ann, "GET /api/approvals/{id}", id);
        await Call(201, Ann, "POST /api/approvals/{id}/comments", id, new { text = "Which window?" });
        await Call(200, Ann, "POST /api/approvals/{id}/delegate", id, new { to = "user:carl@company.com" });
        await Call(200, Ann, "DELETE /api/approvals/{id}/delegate", id);
        await Call(200, Root, "POST /api/approvals/{id}/replace", id, new { from = "user:bob@company.com", to = "user:carl@company.com" });
        await Call(403, Bob, "DELETE /api/approvals/{id}/delegate", id);
        await Call(200, Ann, "POST /api/approvals/{id}/approve", id, new { comment = "Fine.", inputs = new { ticket = "CHG-1" } });
        await Call(200, Ann, "DELETE /api/approvals/{id}/vote", id);
        await Call(200, Ann, "GET /api/approvals/{id}/vote-warning", id);
        await Call(200, Ann, "GET /api/approvals/ids", query: "?endsWith=" + id[^8..]);
        await Call(200, Ann, "GET /api/approvals/{id}/content", id);
        await Call(202, Ci, "POST /api/approvals/{id}/remind", id);
        await Call(200, Ann, "GET /api/approvals/pending", query: "?mine=true&limit=5");
        await Call(200, Carl, "POST /api/approvals/{id}/reject", id, new { reason = "Not today." });
        await Call(409, Ann, "POST /api/approvals/{id}/approve", id);
        await Call(200, Ci, "GET /api/approvals/{id}/decision", id);
        await Call(200, Ci, "POST /api/approvals/{id}/collect", id);
        await Call(200, Ci, "GET /api/approvals/{id}/gate", id, query: "?rejected=200");
        await Call(200, Ci, "POST /api/approvals/{id}/cancel", await AskAsync(), new { reason = "Superseded." });
        var overridden = await AskAsync();
        await Call(200, Root, "POST /api/approvals/{id}/override", overridden, new { outcome = "approved", reason = "Incident 77." });
        await Call(409, Ci, "POST /api/approvals/{id}/start", id);
        await Call(408, Ci, "POST /api/approvals/{id}/start", await AskAsync());
        await Call(200, Ci, "POST /api/approvals/{id}/start", overridden, new { reportsResult = true });
        await Call(200, Ci, "POST /api/approvals/{id}/release", overridden, new { running = id, reason = "The runner was shut down." });
        await Call(200, Ci, "POST /api/approvals/{id}/result", overridden, new { outcome = "failed", exitCode = 1, message = "Disk full" });
        await Call(409, Ci, "POST /api/approvals/{id}/result", overridden, new { outcome = "succeeded" });
        await Call(200, Ci, "POST /api/approvals/{id}/revoke", overridden, new { reason = "Wrong build." });
        await Call(200, Ci, "GET /api/baseline", query: "?concurrency=shop");
        await Call(200, Root, "GET /api/deployments");
        await Call(200, Root, "GET /api/deployments/runs", query: "?service=shop");
        await Call(200, Ci, "POST /api/approvals/preview", body: JsonNode.Parse("""{"title":"Deploy","stages":[{"when":{"path":"/a","op":"eq","value":1},"rules":[{"min":1}]}]}""")!);
        await Call(200, Ann, "POST /api/approvals/batch", body: new { decisions = new[] { new { id = await AskAsync(), verdict = "approve" }, new { id = Guid.NewGuid().ToString(), verdict = "approve" } } });
        await Call(200, Root, "GET /api/approvals/history");
        await Call(200, Root, "GET /api/approvals/{id}/audit", id);
        await Call(200, Root, "GET /api/approvals/statistics");
        await CallNotificationOperationsAsync(id);
        await CallFreezeOperationsAsync();
        await Call(200, Ann, "GET /api/preferences");
        await Call(200, Ann, "PUT /api/preferences", body: JsonNode.Parse(Examples.Preferences)!);
        await Call(201, Root, "PUT /api/policies/{name}", body: JsonNode.Parse(Examples.PutPolicy)!);
        await Call(200, Root, "POST /api/policies/{name}/replay", body: JsonNode.Parse(Examples.PutPolicy)!);
        await Call(200, Root, "PUT /api/policies", body: JsonNode.Parse(Examples.PutPolicies)!);
        await Call(200, Root, "GET /api/policies");
        await Call(200, Root, "GET /api/policies/{name}");
        await Call(200, Root, "GET /api/policies/{name}/audit");
        await Call(200, Ann, "GET /api/allowances");
        await Call(200, Root, "DELETE /api/approvals/{id}/allowance", id);
        await Call(200, Root, "GET /api/deliveries");
        await Call(200, Root, "GET /api/people");
        await Call(200, Root, "GET /api/groups");
        await Call(200, Root, "GET /api/audit/admin");
        await Call(200, Root, "GET /api/cluster");
        await Call(200, Root, "POST /api/templates/preview", body: new { template = "approval-requested", channel = "email" });
        await Call(200, Root, "POST /api/approvals/{id}/erase", id, new { reason = "Asked to be forgotten." });
        await Call(200, Root, "GET /api/approvals/{id}", id);
        await Call(201, Root, "POST /api/keys", body: JsonNode.Parse(Examples.CreateKey)!);
        await Call(200, Root, "GET /api/keys");
        await Call(200, Root, "GET /api/me");
        await Call(201, Root, "POST /api/invitations", body: new { name = "invited@company.com" });
        await Call(200, Root, "POST /api/agents/{name}/stop");
        await Call(201, Ann, "POST /api/embed-tokens", body: new { approvalId = id });
        await Call(400, Ci, "POST /api/approvals", body: new { title = "" });
        await Call(403, Ann, "GET /api/approvals/statistics");
        await Call(404, Ann, "GET /api/approvals/{id}", Guid.NewGuid().ToString());
        await Call(404, Root, "POST /api/approvals/{id}/apply", id);
        await Call(200, Root, "POST /api/people/{name}/unlock");
        await Call(200, Root, "PATCH /api/people/{name}", body: new { logins = (string[])["annlee-acme"] });
        await Call(200, Root, "PUT /api/groups/{name}");
        await Call(200, Root, "PUT /api/groups/{name}/members/{member}");
        await Call(200, Root, "DELETE /api/groups/{name}/members/{member}");
        await Call(200, Root, "DELETE /api/groups/{name}");
        await Call(200, Root, "GET /api/people/{name}/export");
        await Call(200, Root, "POST /api/people/{name}/erase", body: new { reason = "Asked to be forgotten." });
        await Call(200, Root, "POST /api/people/{name}/sign-out");

        // These operations cannot succeed here: the webhook test needs a receiver, the drain would stop this service, tokens need a key
        // file, and Apply needs two-person administration. TwoPersonTests checks the responses of Apply against the description.
        string[] elsewhere =
        [
            "POST /api/approvals/{id}/apply", "POST /api/approvals/{id}/redeem", "POST /api/cluster/drain",
            "POST /api/webhooks/{name}/test",
        ];
        described.Calls.Except(seen, StringComparer.Ordinal).ShouldBe(elsewhere, ignoreOrder: true);
    }

    [Theory]
    [InlineData("""{"title":"Deploy","requireMinApprovers":1,"priority":"high","notifyChannels":["email"]}""", true)]
    [InlineData("""{"title":"Deploy","stages":[{"rules":[{"from":["group:security"],"min":2}]}]}""", true)]
    [InlineData("""{"title":"Deploy","requireMinApprovers":"1"}""", false)]
    [InlineData("""{"title":"Deploy","priority":"urgent"}""", false)]
    [InlineData("""{"title":"Deploy","priority":1}""", false)]
    [InlineData("""{"title":"Deploy","timeoutMs":"1000"}""", false)]
    [InlineData("""{"title":null}""", false)]
    [InlineData("""{"priority":"high"}""", false)]
    [InlineData("""{"title":"Deploy","notifyChannels":["pigeon"]}""", false)]
    [InlineData("""{"title":"Deploy","autoApprove":{"path":"/x","op":"like","value":1}}""", false)]
    public async Task OpenApi_schema_of_a_create_accepts_the_same_bodies_as_the_service(string body, bool fits)
    {
        var faults = described.FaultsOfBody("POST /api/approvals", body);
        (faults.Count == 0).ShouldBe(fits, string.Join("; ", faults));
        (await service.PostAsync(Ci, "/api/approvals", JsonNode.Parse(body))).Expect(fits ? 201 : 400);
    }

    [Fact]
    public void OpenApi_schemas_are_not_repeated_and_have_one_type()
    {
        described.Schemas.ShouldAllBe(schema => TypesOf(schema).Count(type => type != "null") <= 1, "generated clients cannot read a value of several types");
        described.Schemas.Where(schema => schema["enum"] is JsonArray).ShouldAllBe(schema => TypesOf(schema).SequenceEqual(new[] { "string" }), "generated clients make a name of null");
        described.Schemas.Select(schema => schema["enum"]).OfType<JsonArray>().ShouldAllBe(words => !words.Contains(null), "generated clients make a name of null");
        foreach (var name in new[] { "ApprovalStatus", "Cause", "Channel", "DeliveryStatus", "InputType", "Outcome", "Priority", "TimeoutAction", "Verdict" })
            JsonElement.Parse(text).GetProperty("components").GetProperty("schemas").GetProperty(name).GetProperty("enum").GetArrayLength().ShouldBeGreaterThan(1, name);
    }

    [Fact]
    public void OpenApi_examples_match_their_schemas()
    {
        described.Examples.Count.ShouldBeGreaterThan(10);
        foreach (var (call, body) in described.Examples)
            described.FaultsOfBody(call, body).ShouldBeEmpty(call);
    }

    [Fact]
    public void OpenApi_operations_have_names_that_do_not_collide_in_generated_clients()
    {
        described.OperationIds.Select(name => name.ToUpperInvariant()).ShouldBeUnique();
        // Some generators call the parameters of an operation after it, beside the schemas.
        described.OperationIds.Select(name => name + "Request").Intersect(described.SchemaNames, StringComparer.OrdinalIgnoreCase).ShouldBeEmpty();
    }

    private static IReadOnlyList<string> TypesOf(JsonObject schema) => schema["type"] switch
    {
        JsonArray several => [.. several.Select(one => one!.ToString())],
        JsonValue one => [one.ToString()],
        _ => [],
    };

    private async Task<string> AskAsync() => (await Call(201, Ci, "POST /api/approvals", body: JsonNode.Parse("""
        {
          "title": "Deploy", "description": "Build 4711", "context": { "build": 4711 }, "tags": { "team": "payments" },
          "approvers": ["user:ann@company.com", "user:bob@company.com"], "requireMinApprovers": 2, "timeoutMs": 600000, "timeoutAction": "escalate",
          "escalation": [{ "afterMs": 500000, "to": ["user:cto@company.com"] }], "priority": "high", "notifyChannels": ["in-app"],
          "inputs": [{ "name": "ticket", "type": "string" }]
        }
        """)!)).String("id");

    private async Task CallFreezeOperationsAsync()
    {
        var freeze = (await Call(201, Root, "POST /api/freezes", body: JsonNode.Parse(Examples.StartFreeze)!)).String("id");
        await Call(200, Ann, "GET /api/freezes");
        await Call(200, Root, "POST /api/approvals/{id}/exempt", await AskAsync(), JsonNode.Parse(Examples.Exempt)!);
        await Call(200, Root, "GET /api/freezes/{id}/releases", freeze);
        await before();
        (await service.SendAsync(Root, HttpMethod.Delete, "/api/freezes/" + freeze)).Expect(204);
        var schedule = await Call(201, Root, "POST /api/freeze-schedules", body: JsonNode.Parse(Examples.CreateFreezeSchedule)!);
        await Call(200, Ann, "GET /api/freeze-schedules");
        await before();
        (await service.SendAsync(Root, HttpMethod.Delete, "/api/freeze-schedules/" + schedule.String("id"))).Expect(204);
    }

    private async Task CallNotificationOperationsAsync(string id)
    {
        Reply deliveries = null!;
        await Eventually.Async(async () =>
            (deliveries = await service.GetAsync(Root, $"/api/approvals/{id}/notifications")).Json.GetProperty("items").EnumerateArray().Any(one => one.GetProperty("recipient").GetString() == "user:ann@company.com"));
        await Call(200, Root, "GET /api/approvals/{id}/notifications", id);
        await Call(200, Ann, "GET /api/notifications/count");
        var item = (await Call(200, Ann, "GET /api/notifications")).Json.GetProperty("items")[0].GetProperty("id").GetString()!;
        await Call(200, Ann, "POST /api/notifications/{id}/read", item);
        await Call(200, Ann, "POST /api/notifications/read-all");
        await Call(200, Root, "POST /api/deliveries/{id}/retry", deliveries.Json.GetProperty("items")[0].GetProperty("id").GetString()!);
    }

    private async Task<Reply> Call(int status, User user, string call, string id = "", object? body = null, string query = "")
    {
        await before();
        var parts = call.Replace("{name}/unlock", "invited@company.com/unlock", StringComparison.Ordinal)
            .Replace("{member}", "invited@company.com", StringComparison.Ordinal).Split(' ');
        var reply = (await service.SendAsync(user, new HttpMethod(parts[0]), parts[1].Replace("{id}", id, StringComparison.Ordinal).Replace("/policies/{name}", "/policies/deploy", StringComparison.Ordinal).Replace("/agents/{name}", "/agents/ci", StringComparison.Ordinal).Replace("{name}", Ann.Name, StringComparison.Ordinal) + query, body)).Expect(status);
        described.FaultsOf(call, status, reply.Text).ShouldBeEmpty($"{call}: {reply.Text}");
        if (status < 400 && body is not null)
            described.FaultsOfBody(call, JsonSerializer.Serialize(body)).ShouldBeEmpty(call);
        if (status < 400)
            seen.Add(call);
        return reply;
    }
}
