using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Domain.Json;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Receipts;

/// <summary>Receipts of decided approvals, and the erasure of approvals.</summary>
public abstract class ReceiptTests(SharedServices services, Jose jose) : IClassFixture<Jose>
{
    private static readonly User Ci = User.Of("ci@company.com", ["requester"]);
    private static readonly User Ann = User.Approver("ann@company.com");
    private static readonly User Bob = User.Approver("bob@company.com");
    private static readonly User Auditor = User.Of("audit@company.com", ["auditor"]);
    private static readonly User Root = User.Of("root@company.com", ["operator"]);

    [Fact]
    public async Task Receipt_contains_the_decision_and_a_standard_JOSE_library_verifies_it()
    {
        var approval = await DecidedAsync();
        var (view, rows) = ((await approval.Get(Ci)).Json, (await approval.Get(Auditor, "/audit")).Json.GetProperty("items"));
        var verified = JsonElement.Parse(await jose.VerifyAsync(await ReceiptAsync(services.One, approval.Id), await KeySetAsync(services.Two)));

        verified.GetProperty("header").EnumerateObject().Select(member => member.Name).ShouldBe(["alg", "kid"]);
        var payload = verified.GetProperty("payload");
        payload.EnumerateObject().Select(member => member.Name).ShouldBe(["approvalId", "requester", "initiator", "workload", "workflowId", "jobId", "policy", "deployment", "outcome", "cause", "decidedAt", "validUntil", "votes", "contextHash", "policyHash", "audit"]);
        payload.GetProperty("approvalId").GetString().ShouldBe(approval.Id);
        foreach (var name in new[] { "requester", "initiator", "workflowId", "jobId", "validUntil" })
            payload.GetProperty(name).GetString().ShouldBe(view.GetProperty(name).GetString(), name);
        payload.GetProperty("validUntil").GetDateTimeOffset().ShouldBe(payload.GetProperty("decidedAt").GetDateTimeOffset().AddHours(1));
        payload.GetProperty("policy").ValueKind.ShouldBe(JsonValueKind.Null);
        (payload.GetProperty("outcome").GetString(), payload.GetProperty("cause").GetString()).ShouldBe(("approved", "votes"));
        payload.GetProperty("decidedAt").GetString().ShouldBe(view.GetProperty("decision").GetProperty("at").GetString());
        payload.GetProperty("contextHash").GetString().ShouldBe(view.GetProperty("contextHash").GetString());
        var vote = payload.GetProperty("votes")[1];
        vote.EnumerateObject().Select(member => member.Name).ShouldBe(["by", "onBehalfOf", "verdict", "at", "channel", "stage", "signIn"]);
        (vote.GetProperty("by").GetString(), vote.GetProperty("verdict").GetString(), vote.GetProperty("channel").GetString()).ShouldBe(("user:bob@company.com", "approve", "api"));
        var head = rows.EnumerateArray().Last();
        payload.GetProperty("audit").GetProperty("version").GetInt32().ShouldBe(head.GetProperty("version").GetInt32());
        payload.GetProperty("audit").GetProperty("hash").GetString().ShouldBe(head.GetProperty("hash").GetString());
        payload.GetProperty("policyHash").GetString().ShouldBe(PolicyHashOf(rows[0]));
    }

    [Fact]
    public async Task Receipt_with_one_changed_character_is_invalid()
    {
        var (receipt, keySet) = (await ReceiptAsync(services.One, (await DecidedAsync()).Id), await KeySetAsync(services.One));
        var seed = Rounds.Seed();
        var random = new Random(seed);
        for (var i = 0; i < Rounds.Of(50); i++)
        {
            var at = random.Next(receipt.Length - 1);
            var other = receipt[at] == 'A' ? 'B' : 'A';
            (await jose.VerifyAsync(receipt[..at] + other + receipt[(at + 1)..], keySet)).ShouldNotStartWith("{", customMessage: $"APPROVALS_SEED={seed}");
        }
    }

    [Fact]
    public async Task Receipt_key_set_needs_no_credentials_and_contains_no_private_key()
    {
        using var response = await services.One.Client.GetAsync("/.well-known/jwks.json");
        response.EnsureSuccessStatusCode();
        response.Content.Headers.ContentType!.MediaType.ShouldBe("application/json");
        var text = await response.Content.ReadAsStringAsync();
        var key = JsonElement.Parse(text).GetProperty("keys").EnumerateArray().ShouldHaveSingleItem("two nodes that start together make one key");
        key.EnumerateObject().Select(member => member.Name).ShouldBe(["kty", "crv", "x", "y", "kid", "alg", "use"], ignoreOrder: true);
        (await services.Two.Client.GetStringAsync("/.well-known/jwks.json")).ShouldBe(text);
    }

    [Fact]
    public async Task Receipt_is_available_to_readers_of_the_approval_only_after_the_decision()
    {
        var approval = await AskAsync();
        (await approval.Get(Ci, "/receipt")).ExpectProblem(409, "not-decided");
        await approval.Approve(Ann);
        await approval.Approve(Bob);
        foreach (var user in new[] { Ci, Ann, Auditor, Root })
            (await approval.Get(user, "/receipt")).Expect(200);
        (await approval.Get(User.Approver("stranger@company.com"), "/receipt")).ExpectProblem(404, "not-found");
        (await approval.Get(new User("nobody", "x"), "/receipt")).ExpectProblem(401, "unauthenticated");
        (await services.One.GetAsync(Auditor, $"/api/approvals/{Guid.NewGuid()}/receipt")).ExpectProblem(404, "not-found");
    }

    [Fact]
    public async Task Erase_removes_all_texts_and_the_hash_chain_stays_valid()
    {
        var approval = await DecidedAsync();
        var before = await approval.Get(Root);
        await approval.Post(Ann, "/comments", new { text = "zebra remark" });
        (await approval.Post(Root, "/erase", new { reason = "Ticket 4711" })).Expect(200).String("title").ShouldBe("(erased)");
        var erased = (await approval.Get(Root)).Expect(200);
        foreach (var name in new[] { "description", "context" })
            erased.Json.GetProperty(name).ValueKind.ShouldBe(JsonValueKind.Null, name);
        erased.Json.GetProperty("comments").GetArrayLength().ShouldBe(0);
        erased.Json.GetProperty("votes")[0].ShouldSatisfyAllConditions(vote => vote.GetProperty("comment").ValueKind.ShouldBe(JsonValueKind.Null), vote => vote.GetProperty("inputs").ValueKind.ShouldBe(JsonValueKind.Null));
        erased.String("contextHash").ShouldBe(before.String("contextHash"));
        erased.Text.ShouldNotContain("zebra");
        (await approval.Get(Root, "/notifications")).Text.ShouldNotContain("zebra");
        var audit = (await approval.Get(Auditor, "/audit")).Expect(200);
        audit.Text.ShouldNotContain("zebra");
        var rows = audit.Json.GetProperty("items").EnumerateArray().Select(RowOf).ToList();
        Domain.Audit.ChainVerifier.Fault(rows, (erased.Json.GetProperty("version").GetInt32(), rows[^1].Hash)).ShouldBeNull();
        (await services.Two.GetAsync(Auditor, "/api/approvals/history?q=zebra")).Expect(200).Text.ShouldNotContain(approval.Id);
        (await approval.Get(Ci, "/receipt")).ExpectProblem(410, "erased");
        var again = (await approval.Post(Root, "/erase", new { reason = "Once more" })).Expect(200);
        again.Text.ShouldBe(erased.Text);
    }

    [Fact]
    public async Task Erase_is_for_operators_and_decided_approvals_only()
    {
        var approval = await AskAsync();
        (await approval.Post(Root, "/erase", new { reason = "Ticket" })).ExpectProblem(409, "not-decided");
        await approval.Approve(Ann);
        await approval.Approve(Bob);
        foreach (var user in new[] { Ci, Ann, Auditor })
            (await approval.Post(user, "/erase", new { reason = "Ticket" })).ExpectProblem(403, "forbidden");
        (await approval.Post(User.Approver("stranger@company.com"), "/erase", new { reason = "Ticket" })).ExpectProblem(404, "not-found");
        (await approval.Post(Root, "/erase", new { })).ExpectProblem(400, "invalid-request");
        (await approval.Post(Root, "/erase", new { reason = "Ticket", more = 1 })).ExpectProblem(400, "invalid-request");
        (await approval.Get(Ci)).String("title").ShouldBe("Deploy zebra");
    }

    private static Domain.Audit.JournalRow RowOf(JsonElement item) => new()
    {
        Version = item.GetProperty("version").GetInt32(),
        Type = item.GetProperty("type").GetString()!,
        At = item.GetProperty("at").GetDateTimeOffset(),
        Payload = item.GetProperty("payload").GetString(),
        Record = item.GetProperty("record").GetString()!,
        PrevHash = item.GetProperty("prevHash").GetString()!,
        Hash = item.GetProperty("hash").GetString()!,
        IdempotencyKey = null,
    };

    /// <summary>
    /// The policy hash as the documentation defines it: the SHA-256 hash of nine members of the request in the first event, in the canonical form
    /// of RFC 8785.
    /// </summary>
    private static string PolicyHashOf(JsonElement requested)
    {
        var request = JsonNode.Parse(requested.GetProperty("payload").GetString()!)!["event"]!["request"]!.AsObject();
        var policy = new JsonObject();
        foreach (var name in new[] { "stages", "requireMinRejections", "allowSelfApproval", "requireComment", "timeoutMs", "timeoutAction", "escalation", "autoApprove", "inputs" })
            policy[name] = request[name]?.DeepClone();
        return "sha256:" + CanonicalJson.Hash(JsonElement.Parse(policy.ToJsonString()));
    }

    private static async Task<string> ReceiptAsync(Service service, string id) => (await service.GetAsync(Ci, $"/api/approvals/{id}/receipt")).Expect(200).Text;

    private static async Task<string> KeySetAsync(Service service) => await service.Client.GetStringAsync("/.well-known/jwks.json");

    private Task<Approval> AskAsync() => services.One.CreateAsync(Ci, new
    {
        title = "Deploy zebra",
        description = "The zebra build",
        context = new { animal = "zebra", costUsd = 12.50 },
        approvers = new[] { "user:ann@company.com", "user:bob@company.com" },
        requireMinApprovers = 2,
        inputs = new[] { new { name = "ticket", type = "string" } },
        autoApprove = new { path = "/costUsd", op = "lt", value = 1.0 },
        workflowId = "production",
        jobId = "gate",
        initiator = "user:ci@company.com",
        validForMs = 3_600_000,
    });

    private async Task<Approval> DecidedAsync()
    {
        var approval = await AskAsync();
        (await approval.Approve(Ann, new { comment = "zebra fine", inputs = new { ticket = "zebra-1" } })).Expect(200);
        (await approval.Approve(Bob, new { inputs = new { ticket = "zebra-2" } })).Expect(200);
        return approval;
    }
}
