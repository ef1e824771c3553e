using System.Text.Json;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using ModelContextProtocol.Client;

namespace Approvals.Host.Tests.Redeeming;

/// <summary>A decision is handed over to one run of the program that asked, over the API and over MCP.</summary>
public abstract class CollectedDecisionTests(SharedServices services)
{
    private static readonly User Ci = User.Of("ci@company.com", ["requester"]);
    private static readonly User Ann = User.Approver("ann@company.com");
    private static readonly User Auditor = User.Of("audit@company.com", ["auditor"]);

    [Fact]
    public async Task Key_finds_its_request_until_one_of_many_runs_has_collected_the_decision()
    {
        var key = $"pay-invoice-{Guid.NewGuid()}";
        var asked = await AskAsync(services.One, key, 201);
        (await AskAsync(services.Two, key, 200)).Id.ShouldBe(asked.Id);
        (await asked.Post(Ci, "/collect")).ExpectProblem(409, "not-decided");
        await asked.Approve(Ann);
        (await AskAsync(services.Two, key, 200)).Id.ShouldBe(asked.Id);
        (await asked.Post(Auditor, "/collect")).ExpectProblem(403, "forbidden");
        (await asked.Post(User.Approver("stranger@company.com"), "/collect")).ExpectProblem(404, "not-found");
        var runs = await Task.WhenAll(Enumerable.Range(0, 8).Select(i => (i % 2 == 0 ? services.One : services.Two).PostAsync(Ci, $"/api/approvals/{asked.Id}/collect")));
        runs.Where(run => run.Status == 200).ShouldHaveSingleItem().String("id").ShouldBe(asked.Id);
        foreach (var late in runs.Where(run => run.Status != 200))
            late.ExpectProblem(409, "already-collected");
        var next = await AskAsync(services.Two, key, 201);
        next.Id.ShouldNotBe(asked.Id);
        (await AskAsync(services.One, key, 200)).Id.ShouldBe(next.Id);
    }

    [Fact]
    public async Task Repeat_of_the_call_that_collected_a_decision_has_the_same_answer()
    {
        var asked = await AskAsync(services.One, Guid.NewGuid().ToString(), 201);
        await asked.Approve(Ann);
        foreach (var node in new[] { services.One, services.Two })
            (await node.SendAsync(Ci, HttpMethod.Post, $"/api/approvals/{asked.Id}/collect", null, ("Idempotency-Key", "run-1"))).Expect(200);
        (await services.One.SendAsync(Ci, HttpMethod.Post, $"/api/approvals/{asked.Id}/collect", null, ("Idempotency-Key", "run-2"))).ExpectProblem(409, "already-collected");
    }

    [Fact]
    public async Task Key_is_needed_and_belongs_to_its_body_and_caller()
    {
        (await services.One.PostAsync(Ci, "/api/approvals?untilCollected=true", new { title = "Pay" })).ExpectProblem(400, "invalid-request");
        var key = Guid.NewGuid().ToString();
        var asked = await AskAsync(services.One, key, 201);
        (await SendAsync(services.Two, Ci, key, "Pay invoice 18")).ExpectProblem(422, "idempotency-key-reused");
        (await SendAsync(services.Two, User.Of("other@company.com", ["requester"]), key, "Pay invoice 17")).Expect(201).String("id").ShouldNotBe(asked.Id);
    }

    [Fact]
    public async Task Agent_is_told_once_that_it_may_proceed_and_its_key_asks_anew_after_that()
    {
        var key = $"pay-invoice-{Guid.NewGuid()}";
        await using var first = await ConnectAsync(services.One);
        await using var second = await ConnectAsync(services.Two);
        var id = (await RequestAsync(first, key)).GetProperty("id").GetString()!;
        (await RequestAsync(second, key)).GetProperty("id").GetString().ShouldBe(id, "it is a new process of the same run");
        (await new Approval(services.One, id).Approve(Ann)).Expect(200);
        var told = await Task.WhenAll(RequestAsync(first, key), CallAsync(second, "wait_for_approval", ("id", id)), CallAsync(first, "get_approval", ("id", id)));
        told.Count(MayProceed).ShouldBe(1);
        var next = await RequestAsync(second, key);
        next.GetProperty("status").GetString().ShouldBe("pending");
        next.GetProperty("id").GetString().ShouldNotBe(id);
    }

    [Fact]
    public async Task Rejected_or_cancelled_request_is_told_and_the_key_asks_anew()
    {
        await using var agent = await ConnectAsync(services.One);
        var key = Guid.NewGuid().ToString();
        var rejected = (await RequestAsync(agent, key)).GetProperty("id").GetString()!;
        (await new Approval(services.One, rejected).Reject(Ann)).Expect(200);
        (await RequestAsync(agent, key)).GetProperty("status").GetString().ShouldBe("rejected");
        (await CallAsync(agent, "get_approval", ("id", rejected))).GetProperty("status").GetString().ShouldBe("rejected");
        var cancelled = (await RequestAsync(agent, key)).GetProperty("id").GetString()!;
        cancelled.ShouldNotBe(rejected);
        (await CallAsync(agent, "cancel_approval", ("id", cancelled))).GetProperty("status").GetString().ShouldBe("cancelled");
        (await RequestAsync(agent, key)).GetProperty("status").GetString().ShouldBe("pending");
    }

    private static bool MayProceed(JsonElement state) => state.GetProperty("mayProceed").GetBoolean();

    private static async Task<Approval> AskAsync(Service node, string key, int status) =>
        new(node, (await SendAsync(node, Ci, key, "Pay invoice 17")).Expect(status).String("id"));

    private static Task<Reply> SendAsync(Service node, User user, string key, string title) => node.SendAsync(
        user, HttpMethod.Post, "/api/approvals?untilCollected=true", new { title, approvers = new[] { "user:ann@company.com" } }, ("Idempotency-Key", key));

    private static Task<McpClient> ConnectAsync(Service node) => McpClients.ConnectAsync(new HttpClientTransport(
        new HttpClientTransportOptions
        {
            Endpoint = new Uri(node.Client.BaseAddress!, "mcp"),
            AdditionalHeaders = new Dictionary<string, string>(StringComparer.Ordinal) { ["Authorization"] = "Bearer " + Ci.Token },
        },
        node.Client));

    private static Task<JsonElement> RequestAsync(McpClient agent, string key) =>
        CallAsync(agent, "request_approval", ("title", "Pay invoice 17"), ("approvers", new[] { "user:ann@company.com" }), ("idempotencyKey", key));

    private static async Task<JsonElement> CallAsync(McpClient agent, string tool, params (string Name, object? Value)[] arguments)
    {
        var result = await agent.CallToolAsync(tool, arguments.ToDictionary(argument => argument.Name, argument => argument.Value, StringComparer.Ordinal));
        result.IsError.ShouldNotBe(true, JsonSerializer.Serialize(result.Content));
        return result.StructuredContent!.Value;
    }
}
