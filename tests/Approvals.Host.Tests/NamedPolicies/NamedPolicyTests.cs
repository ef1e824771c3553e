using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Application.Deliveries;
using Approvals.Application.Gateway;
using Approvals.Application.Journal;
using Approvals.Application.NamedPolicies;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using ModelContextProtocol.Client;
using Approval = Approvals.Host.Tests.Support.Services.Approval;

namespace Approvals.Host.Tests.NamedPolicies;

/// <summary>Who asks does not choose the rules: what a requester under a named policy tries, and what becomes of what they asked.</summary>
public abstract class NamedPolicyTests(SharedServices services)
{
    protected static readonly User Ci = User.Of("ci@company.com", ["requester"]);
    private static readonly User Root = User.Of("root@company.com", ["operator"]);
    private static readonly User Ann = User.Approver("ann@company.com");
    private static readonly User Bob = User.Approver("bob@company.com", "release");

    /// <summary>Ways around a policy that two of group:release decide.</summary>
    public static TheoryData<string, string> WaysAround => new()
    {
        { """{"approvers":["user:friend@company.com"]}""", "approvers" },
        { """{"approvers":["user:friend@company.com"],"workflowId":"other"}""", "approvers" },
        { """{"approvers":["user:friend@company.com"],"workflowId":"Production-Deployment"}""", "approvers" },
        { """{"approvers":["user:friend@company.com"],"workflowId":"production-deployment\u200b"}""", "workflowId" },
        { """{"approvers":["group:release","user:friend@company.com"]}""", "approvers" },
        { """{"approvers":[]}""", "approvers" },
        { """{"requireMinApprovers":1}""", "requireMinApprovers" },
        { """{"stages":[{"rules":[{"from":["group:release"],"min":1}]}]}""", "stages" },
        { """{"requireMinRejections":500}""", "requireMinRejections" },
        { """{"timeoutMs":1,"timeoutAction":"approve"}""", "timeoutAction" },
        { """{"autoApprove":{"not":{"path":"/never","op":"exists"}}}""", "autoApprove" },
        { """{"escalation":[{"afterMs":1,"to":["user:friend@company.com"]}]}""", "escalation" },
        { """{"timeoutMs":1,"timeoutAction":"escalate","escalation":[{"to":["user:friend@company.com"]}]}""", "escalation" },
        { """{"allowSelfApproval":true}""", "allowSelfApproval" },
        { """{"validForMs":315360000000}""", "validForMs" },
        { """{"policy":"OPEN"}""", "policy" },
        { """{"policy":"none"}""", "policy" },
    };

    [MatrixTheory(3)]
    [MemberData(nameof(WaysAround))]
    public async Task Bound_requester_who_asks_for_other_rules_is_refused_and_told_what_applies(string fields, string named)
    {
        var (first, second, policy, open) = await BoundAsync();
        foreach (var (node, key) in new[] { (services.One, first), (services.Two, second) })
        {
            var body = JsonNode.Parse(fields.Replace("OPEN", open, StringComparison.Ordinal))!.AsObject();
            body["title"] = "Deploy";
            var refused = await node.PostAsync(key, "/api/approvals", body);
            if (named == "workflowId")
            {
                refused.ExpectProblem(400, "invalid-request");
                continue;
            }

            refused.ExpectProblem(403, "policy-violation");
            refused.Text.ShouldContain(policy);
            refused.Json.GetProperty("errors").TryGetProperty(named, out _).ShouldBeTrue(refused.Text);
        }
    }

    [Fact]
    public async Task Bound_requester_gets_the_rules_of_the_policy_whatever_names_the_request_has()
    {
        var (first, second, policy, _) = await BoundAsync();
        foreach (var (key, workflow) in new[] { (first, null), (second, "production-deployment"), (first, "PRODUCTION-deployment") })
        {
            var asked = (await services.Two.PostAsync(key, "/api/approvals", new { title = "Deploy", workflowId = workflow, timeoutAction = "reject" })).Expect(201).Json;
            asked.GetProperty("policy").GetRawText().ShouldBe($$"""{"name":"{{policy}}","version":1}""");
            asked.GetProperty("stages").GetRawText().ShouldBe("""[{"name":null,"rules":[{"from":["group:release"],"min":2}]}]""");
        }
    }

    [Fact]
    public async Task Bound_requester_may_wait_for_less_time_than_people_have_but_nothing_is_approved_then()
    {
        var (key, name) = await KeyAsync();
        await PutAsync("deploy-" + name, new PolicyDocument { Requesters = ["service:" + name], Approvers = ["user:ann@company.com"], TimeoutMs = TimeoutSpec.After(3_600_000), TimeoutAction = "approve" });
        var asked = (await services.One.PostAsync(key, "/api/approvals", new { title = "Deploy", waitsForMs = 600_000 })).Expect(201).Json;
        (asked.GetProperty("deadline").GetDateTimeOffset() - asked.GetProperty("createdAt").GetDateTimeOffset()).ShouldBe(TimeSpan.FromMinutes(10));
        (await services.Two.GetAsync(Ann, "/approvals/" + asked.GetProperty("id").GetString())).Expect(200).Text.ShouldContain("then rejected");

        var late = (await services.One.PostAsync(key, "/api/approvals", new { title = "Deploy", waitsForMs = 1 })).Expect(201).String("id");
        var decided = (await services.Two.GetAsync(key, $"/api/approvals/{late}/decision?wait=60")).Expect(200);
        (decided.String("status"), decided.Cause).ShouldBe(("rejected", "timeout"));
    }

    [Fact]
    public async Task Agent_with_a_bound_key_is_refused_over_MCP_too()
    {
        var (key, _, policy, _) = await BoundAsync();
        await using var agent = await McpClients.ConnectAsync(new HttpClientTransport(
            new HttpClientTransportOptions
            {
                Endpoint = new Uri(services.One.Client.BaseAddress!, "mcp"),
                AdditionalHeaders = new Dictionary<string, string>(StringComparer.Ordinal) { ["Authorization"] = "Bearer " + key.Token },
            },
            services.One.Client));
        var refused = await agent.CallToolAsync("request_approval", new Dictionary<string, object?>(StringComparer.Ordinal) { ["title"] = "Deploy", ["approvers"] = new[] { "user:friend@company.com" } });
        refused.IsError.ShouldBe(true);
        JsonSerializer.Serialize(refused.Content).ShouldContain(policy);

        var asked = await agent.CallToolAsync("request_approval", new Dictionary<string, object?>(StringComparer.Ordinal) { ["title"] = "Deploy" });
        var id = asked.StructuredContent!.Value.GetProperty("id").GetString()!;
        (await new Approval(services.Two, id).Get(Root)).Json.GetProperty("policy").GetProperty("name").GetString().ShouldBe(policy);
    }

    [Fact]
    public async Task Change_of_a_policy_holds_for_the_next_request_on_every_node()
    {
        var (holder, name) = await KeyAsync();
        for (var version = 1; version <= 10; version++)
        {
            // A name that only this version has, and a request that is refused by the version before and by the one after.
            await PutAsync("deploy-" + name, new PolicyDocument { Requesters = ["service:" + name], Approvers = [$"group:release-{version}"] });
            foreach (var node in new[] { services.Two, services.One })
            {
                var asked = (await node.PostAsync(holder, "/api/approvals", new { title = "Deploy", approvers = new[] { $"group:release-{version}" } })).Expect(201).Json;
                asked.GetProperty("policy").GetProperty("version").GetInt32().ShouldBe(version);
                asked.GetProperty("approvers")[0].GetString().ShouldBe($"group:release-{version}");
            }
        }
    }

    [Fact]
    public async Task Request_that_was_judged_before_a_policy_changed_and_arrives_afterwards_creates_nothing()
    {
        var (_, name) = await KeyAsync();
        var judgedBy = await services.Two.Services.GetRequiredService<NamedPolicyService>().CurrentAsync();
        await PutAsync("deploy-" + name, new PolicyDocument { Requesters = ["service:" + name], Approvers = ["group:release"] });
        var request = Some.Request() with { Requester = Principal.Service(name) };
        var create = new ApprovalCommand.Create(new Caller(request.Requester, [], Roles.Requester), request, MinimumPolicy.None) { PolicyChanges = judgedBy.Changes };
        var gateway = services.Two.Services.GetRequiredService<IApprovalGateway>();
        var id = gateway.NewId();
        (await gateway.AskAsync(id, create, default)).Refusal.ShouldBe(Refusal.StaleCreate);
        (await new Approval(services.One, id.ToString()).Get(Root)).ExpectProblem(404, "not-found");
    }

    [Fact]
    public async Task Repeat_of_a_request_finds_it_after_the_policies_have_changed()
    {
        var (holder, name) = await KeyAsync();
        var (key, body) = (("Idempotency-Key", Guid.NewGuid().ToString()), new { title = "Deploy", approvers = new[] { "user:ann@company.com" } });
        var asked = (await services.One.SendAsync(holder, HttpMethod.Post, "/api/approvals", body, key)).Expect(201);
        await PutAsync("later-" + name, new PolicyDocument { Requesters = ["service:" + name], Approvers = ["group:release"] });
        (await services.Two.SendAsync(holder, HttpMethod.Post, "/api/approvals", body, key)).Expect(200).String("id").ShouldBe(asked.String("id"));
        (await services.Two.SendAsync(holder, HttpMethod.Post, "/api/approvals", body)).ExpectProblem(403, "policy-violation");
        (await services.Two.SendAsync(holder, HttpMethod.Post, "/api/approvals", new { title = "Other", body.approvers }, key)).ExpectProblem(403, "policy-violation");
    }

    [Fact]
    public async Task Who_started_the_run_decides_on_no_door()
    {
        var (holder, _) = await KeyAsync();
        var starter = User.Of("starter@company.com", ["approver", "operator"], "release");
        var asked = new Approval(services.One, (await services.One.PostAsync(holder, "/api/approvals", new { title = "Deploy", approvers = new[] { "group:release", "user:ann@company.com" }, requireMinApprovers = 2, initiator = "user:Starter@company.com" })).Expect(201).String("id"));
        (await asked.Get(starter)).Expect(200).String("initiator").ShouldBe("user:starter@company.com");
        (await asked.Approve(starter)).ExpectProblem(403, "self-approval");
        (await asked.Post(starter, "/override", new { outcome = "approved", reason = "urgent" })).ExpectProblem(403, "self-approval");
        var batch = await services.Two.PostAsync(starter, "/api/approvals/batch", new { decisions = new[] { new { id = asked.Id, verdict = "approve" } } });
        batch.Json.GetProperty("results")[0].GetProperty("problem").GetProperty("code").GetString().ShouldBe("self-approval");
        (await asked.Post(Ann, "/delegate", new { to = "user:starter@company.com" })).ExpectProblem(409, "delegation-refused");
        (await FormAsync(starter, $"/approvals/{asked.Id}/approve", "confirmed=yes")).ShouldBe(403);
        (await FormAsync(starter, "/approvals/batch", $"verdict=approve&ids={asked.Id}:1&confirmed=yes")).ShouldBeLessThan(500);
        (await asked.Get(Root)).Json.GetProperty("votes").GetArrayLength().ShouldBe(0);

        (await asked.Approve(Ann)).Expect(200);
        (await asked.Approve(Bob)).Expect(200).Cause.ShouldBe("votes");
    }

    [Fact]
    public async Task Newer_request_replaces_the_older_ones()
    {
        var (holder, _) = await KeyAsync();
        var (other, _) = await KeyAsync();
        var older = await AskAsync(services.One, holder, "checkout", "deploy");
        Approval[] unrelated = [await AskAsync(services.One, holder, "checkout", "test"), await AskAsync(services.One, holder, "basket", "deploy"), await AskAsync(services.One, holder, null, "deploy"), await AskAsync(services.One, other, "checkout", "deploy")];
        var key = ("Idempotency-Key", Guid.NewGuid().ToString());
        var newer = await AskAsync(services.Two, holder, "checkout", "deploy", key: key);
        var ended = await older.Decided(holder);
        (ended.String("status"), ended.Cause, ended.Decision.GetProperty("supersededBy").GetString()).ShouldBe(("cancelled", "superseded", newer.Id));
        (await older.Get(holder, "/audit")).Json.GetProperty("items").GetArrayLength().ShouldBe(2);

        // Whatever becomes of the new one, it replaces the older ones.
        var approved = await AskAsync(services.One, holder, "checkout", "deploy", new { not = new { path = "/never", op = "exists" } });
        (await newer.Decided(holder)).Decision.GetProperty("supersededBy").GetString().ShouldBe(approved.Id);
        (await approved.Get(holder)).Cause.ShouldBe("auto");
        var last = await AskAsync(services.One, holder, "checkout", "deploy");
        (await AskAsync(services.Two, holder, "checkout", "deploy", key: key, status: 200)).Id.ShouldBe(newer.Id);

        // A repeat replaces nothing, and its request would be ended by now.
        (await AskAsync(services.Two, holder, "sentinel", "deploy")).Id.ShouldNotBeNull();
        await Eventually.Async(async () => (await services.One.GetAsync(Root, "/api/cluster")).Status == 200);
        foreach (var approval in unrelated.Append(last))
            (await approval.Get(Root)).String("status").ShouldBe("pending");
    }

    [Fact]
    public async Task Older_request_is_ended_also_when_the_node_dies_right_after_the_commit_of_the_newer_one()
    {
        var (holder, name) = await KeyAsync();
        var older = await AskAsync(services.One, holder, "checkout", "deploy");
        var journal = services.One.Services.GetRequiredService<IJournal>();
        // Only what is in the database is left of such a node: nobody is told of the commit.
        var (id, now) = (Guid.CreateVersion7(), (await journal.LoadAsync([Guid.Parse(older.Id)], default)).DatabaseTime);
        var request = Some.Request() with { Requester = Principal.Service(name), WorkflowId = "deploy", Concurrency = "checkout" };
        var create = new ApprovalCommand.Create(new Caller(request.Requester, [], Roles.Requester), request, MinimumPolicy.None);
        (await journal.AppendAsync(CommandSteps.Create(id, now, create), default)).Accepted.ShouldBeTrue();
        (await older.Decided(holder)).Decision.GetProperty("supersededBy").GetString().ShouldBe(id.ToString());
    }

    [Fact]
    public async Task Request_that_was_committed_after_a_newer_one_is_ended()
    {
        var (holder, name) = await KeyAsync();
        var newer = await AskAsync(services.One, holder, "checkout", "deploy");
        var journal = services.One.Services.GetRequiredService<IJournal>();
        var (id, now) = (Guid.CreateVersion7(), (await journal.LoadAsync([Guid.Parse(newer.Id)], default)).DatabaseTime);
        var request = Some.Request() with { Requester = Principal.Service(name), WorkflowId = "deploy", Concurrency = "checkout" };
        var create = new ApprovalCommand.Create(new Caller(request.Requester, [], Roles.Requester), request, MinimumPolicy.None);
        (await journal.AppendAsync(CommandSteps.Create(id, now.AddSeconds(-30), create), default)).Accepted.ShouldBeTrue();
        (await new Approval(services.One, id.ToString()).Decided(holder)).Decision.GetProperty("supersededBy").GetString().ShouldBe(newer.Id);
        (await newer.Get(holder)).String("status").ShouldBe("pending");
    }

    [Fact]
    public async Task Automatically_rejected_request_supersedes_nothing()
    {
        var (holder, name) = await KeyAsync();
        var good = await AskAsync(services.One, holder, "checkout", "deploy");
        var autoReject = new[] { new { when = new { path = "", op = "exists" }, reason = "The tests failed." } };
        var body = new { title = "Deploy", workflowId = "deploy", concurrency = "checkout", autoReject };
        var rejected = (await services.One.SendAsync(holder, HttpMethod.Post, "/api/approvals", body)).Expect(201);
        rejected.Cause.ShouldBe("auto");
        var outbox = services.One.Services.GetRequiredService<IOutbox>();
        var work = WorkQuery.Of([Guid.Parse(rejected.String("id"))], limit: 1);
        await Eventually.Async(async () => (await outbox.ReadAsync(work, people => people, default)).Count == 0);
        (await good.Get(holder)).String("status").ShouldBe("pending");

        // This one commits after the rejected request, although it was created before it.
        var journal = services.One.Services.GetRequiredService<IJournal>();
        var id = Guid.CreateVersion7();
        var createdAt = (await good.Get(holder)).Json.GetProperty("createdAt").GetDateTimeOffset().AddSeconds(-30);
        var request = Some.Request() with { Requester = Principal.Service(name), WorkflowId = "deploy", Concurrency = "checkout" };
        var create = new ApprovalCommand.Create(new Caller(request.Requester, [], Roles.Requester), request, MinimumPolicy.None);
        (await journal.AppendAsync(CommandSteps.Create(id, createdAt, create), default)).Accepted.ShouldBeTrue();
        var late = await new Approval(services.One, id.ToString()).Decided(holder);
        late.Decision.GetProperty("supersededBy").GetString().ShouldBe(good.Id);
    }

    [Fact]
    public async Task Approval_that_counts_no_more_opens_no_gate()
    {
        var key = ("Idempotency-Key", Guid.NewGuid().ToString());
        var body = new { title = "Deploy", approvers = new[] { "user:ann@company.com" }, validForMs = 1 };
        var asked = new Approval(services.One, (await services.One.SendAsync(Ci, HttpMethod.Post, "/api/approvals", body, key)).Expect(201).String("id"));
        (await asked.Approve(Ann)).Expect(200);

        foreach (var node in new[] { services.One, services.Two })
        {
            // Each node has its own estimate of the database's clock.
            await Eventually.Async(async () => (await new Approval(node, asked.Id).Get(Ci, "/decision")).Status == 410, because: "the approval is still valid");
            foreach (var path in new[] { "/gate", "/gate?approved=204&cancelled=200&pending=200&rejected=200", "/gate?wait=5", "/decision", "/decision?wait=5" })
            {
                using var request = new HttpRequestMessage(HttpMethod.Get, $"/api/approvals/{asked.Id}{path}");
                request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", Ci.Token);
                using var response = await node.Client.SendAsync(request);
                new Reply((int)response.StatusCode, await response.Content.ReadAsStringAsync()).ExpectProblem(410, "expired");
                response.Headers.GetValues("Approval-Status").ShouldBe(["expired"]);
            }

            (await node.SendAsync(Ci, HttpMethod.Post, "/api/approvals", body, key)).ExpectProblem(409, "expired");
            (await node.PostAsync(Ci, $"/api/approvals/{asked.Id}/collect")).ExpectProblem(410, "expired");
        }

        (await asked.Get(Ci)).Expect(200).String("status").ShouldBe("approved");
    }

    [Fact]
    public async Task Key_that_asks_anew_once_its_decision_was_told_does_so_after_an_expired_one()
    {
        var key = ("Idempotency-Key", Guid.NewGuid().ToString());
        var asked = new Approval(services.One, (await SendAsync()).Expect(201).String("id"));
        (await asked.Approve(Ann)).Expect(200);
        await Eventually.Async(async () => (await asked.Get(Ci, "/decision")).Status == 410, because: "the approval still counts");
        (await SendAsync()).ExpectProblem(409, "expired");
        (await SendAsync()).Expect(201).String("id").ShouldNotBe(asked.Id);

        Task<Reply> SendAsync() => services.Two.SendAsync(
            Ci, HttpMethod.Post, "/api/approvals?untilCollected=true", new { title = "Deploy", approvers = new[] { "user:ann@company.com" }, validForMs = 1 }, key);
    }

    private static async Task<Approval> AskAsync(
        Service node, User holder, string? concurrency, string workflow, object? autoApprove = null, (string, string)? key = null, int status = 201)
    {
        var body = new { title = "Deploy", approvers = new[] { "user:ann@company.com" }, workflowId = workflow, concurrency, autoApprove };
        return new Approval(node, (await node.SendAsync(holder, HttpMethod.Post, "/api/approvals", body, key is { } sent ? [sent] : [])).Expect(status).String("id"));
    }

    /// <summary>Two keys of a service that a policy binds, and a policy that is open to everybody else.</summary>
    private async Task<(User First, User Second, string Policy, string Open)> BoundAsync()
    {
        var (first, name) = await KeyAsync();
        var (second, _) = await KeyAsync(name);
        await PutAsync("deploy-" + name, new PolicyDocument
        {
            Requesters = ["service:" + name],
            Approvers = ["group:release"],
            RequireMinApprovers = 2,
            ValidForMs = 3_600_000,
        });
        await PutAsync("open-" + name, new PolicyDocument { Approvers = ["user:friend@company.com"] });
        return (first, second, "deploy-" + name, "open-" + name);
    }

    private async Task<(User Holder, string Name)> KeyAsync(string? name = null)
    {
        name ??= "ci-" + Guid.NewGuid().ToString("N");
        var made = (await services.One.PostAsync(Root, "/api/keys", new { name, roles = new[] { "requester" } })).Expect(201);
        return (new User(name, made.String("key")), name);
    }

    private async Task PutAsync(string name, PolicyDocument document)
    {
        var caller = new Caller(Principal.User(Root.Name), [], Roles.Operator);
        (await services.One.Services.GetRequiredService<NamedPolicyService>().PutAsync(name, document, caller, null, isDryRun: false, default)).Policy.ShouldNotBeNull();
    }

    /// <summary>Sends a form as the page of this person does.</summary>
    private async Task<int> FormAsync(User user, string path, string fields)
    {
        using var client = services.One.NewClient(followsRedirects: false);
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", user.Token);
        var page = await client.GetStringAsync("/settings");
        const string Token = "name=\"__RequestVerificationToken\" value=\"";
        var from = page.IndexOf(Token, StringComparison.Ordinal) + Token.Length;
        var token = page[from..page.IndexOf('"', from)];
        using var body = new StringContent($"{fields}&__RequestVerificationToken={Uri.EscapeDataString(token)}", System.Text.Encoding.UTF8, "application/x-www-form-urlencoded");
        using var response = await client.PostAsync(path, body);
        return (int)response.StatusCode;
    }
}
