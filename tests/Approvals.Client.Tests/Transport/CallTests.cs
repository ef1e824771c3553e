using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;

namespace Approvals.Client.Tests.Transport;

public sealed class CallTests : IAsyncLifetime
{
    private FakeService service = null!;
    private ApprovalsClient client = null!;
    private Guid id;

    public async Task InitializeAsync()
    {
        service = await FakeService.StartAsync();
        client = service.Client();
        id = (await client.CreateAsync(new CreateApproval { Title = "Deploy" })).Id;
        service.Requests.Clear();
    }

    public async Task DisposeAsync() => await service.DisposeAsync();

    public static TheoryData<string, string, string, Func<ApprovalsClient, Guid, Task>> Calls => new()
    {
        { "GET", "", "", (client, id) => client.GetAsync(id) },
        { "POST", "/approve", """{"comment":"ok","revision":1}""", (client, id) => client.ApproveAsync(id, new ApproveBody("ok", Revision: 1)) },
        { "POST", "/approve", "{}", (client, id) => client.ApproveAsync(id) },
        { "POST", "/approve", """{"allowance":{"uses":10,"forMs":1000}}""", (client, id) => client.ApproveAsync(id, new ApproveBody { Allowance = new AllowanceGrant(10, 1000) }) },
        { "DELETE", "/allowance", "", (client, id) => client.EndAllowanceAsync(id) },
        { "POST", "/reject", """{"reason":"no"}""", (client, id) => client.RejectAsync(id, new RejectBody("no")) },
        { "DELETE", "/vote", "", (client, id) => client.RetractVoteAsync(id) },
        { "POST", "/delegate", """{"to":"user:bob","reason":"away"}""", (client, id) => client.DelegateAsync(id, "user:bob", "away") },
        { "DELETE", "/delegate", "", (client, id) => client.RevokeDelegationAsync(id) },
        { "POST", "/cancel", """{"reason":"obsolete"}""", (client, id) => client.CancelAsync(id, "obsolete") },
        { "POST", "/revoke", """{"reason":"mistake"}""", (client, id) => client.RevokeAsync(id, "mistake") },
        { "POST", "/override", """{"outcome":"approved","reason":"fire"}""", (client, id) => client.OverrideAsync(id, ApprovalStatus.Approved, "fire") },
        { "POST", "/remind", "", (client, id) => client.RemindAsync(id) },
        { "POST", "/comments", """{"text":"hello"}""", (client, id) => client.CommentAsync(id, "hello") },
        { "POST", "/comments", """{"text":"Привет, 世界 <1>"}""", (client, id) => client.CommentAsync(id, "Привет, 世界 <1>") },
    };

    [Theory]
    [MemberData(nameof(Calls))]
    public async Task Call_sends_the_method_path_and_body_of_the_contract(string method, string path, string body, Func<ApprovalsClient, Guid, Task> call)
    {
        await call(client, id);
        var sent = service.Requests.ShouldHaveSingleItem();
        sent.Method.ShouldBe(method);
        sent.Path.ShouldBe($"/api/approvals/{id}{path}");
        sent.Body.ShouldBe(body);
    }

    [Fact]
    public async Task Pending_reads_every_page_and_keeps_its_filters()
    {
        service.FixedAnswers["/api/approvals/pending?mine=true&q=deploy%20now&sort=created&limit=2"] =
            new JsonObject { ["items"] = new JsonArray(Some.Pending(), Some.Pending()), ["nextCursor"] = "a+b" };
        service.FixedAnswers["/api/approvals/pending?mine=true&q=deploy%20now&sort=created&limit=2&cursor=a%2Bb"] =
            JsonNode.Parse("""
                {"items":[],"nextCursor":null,"unreadable":[
                  {"id":"0199aaaa-0001-7000-8000-000000000001","version":4,"status":"pending","title":"Deploy","requester":"user:ci","createdAt":"2026-01-31T08:00:00.000Z"}]}
                """)!;
        var (found, unreadable) = (0, new List<UnreadableApproval>());
        await foreach (var approval in client.PendingAsync(new PendingQuery(Mine: true, Q: "deploy now", Sort: PendingSort.Created, PageSize: 2) { OnUnreadable = unreadable.Add }))
            found += approval.Version;
        found.ShouldBe(2);
        unreadable.ShouldHaveSingleItem().Title.ShouldBe("Deploy");
        service.Requests.Count.ShouldBe(2);
    }

    [Fact]
    public async Task History_sends_times_in_UTC()
    {
        service.FixedAnswers["/api/approvals/history?status=approved&from=2026-01-31T08:00:00.000Z".Replace(":", "%3A", StringComparison.Ordinal)] =
            new JsonObject { ["items"] = new JsonArray(Some.Decided(Some.Pending(), "approved", null)), ["nextCursor"] = null };
        var query = new HistoryQuery(ApprovalStatus.Approved, From: new DateTimeOffset(2026, 1, 31, 9, 0, 0, TimeSpan.FromHours(1)));
        var found = new List<Approval>();
        await foreach (var approval in client.HistoryAsync(query))
            found.Add(approval);
        found.ShouldHaveSingleItem().Decision!.Cause.ShouldBe("votes");
    }

    [Fact]
    public async Task History_can_leave_out_automatic_approvals()
    {
        service.FixedAnswers["/api/approvals/history?automatic=false"] =
            new JsonObject { ["items"] = new JsonArray(Some.Decided(Some.Pending(), "approved", null)), ["nextCursor"] = null };

        var found = await client.HistoryAsync(new HistoryQuery { Automatic = false }).ToListAsync();

        found.ShouldHaveSingleItem();
    }

    [Fact]
    public async Task Lists_can_select_deployments_and_results()
    {
        foreach (var list in new[] { "history?result=failed&", "pending?" })
        {
            service.FixedAnswers[$"/api/approvals/{list}service=shop&environment=staging"] =
                new JsonObject { ["items"] = new JsonArray(Some.Pending()), ["nextCursor"] = null };
        }

        var failures = new HistoryQuery { Service = "shop", Environment = "staging", Result = ResultFilter.Failed };
        (await client.HistoryAsync(failures).ToListAsync()).ShouldHaveSingleItem();
        (await client.PendingAsync(new PendingQuery { Service = "shop", Environment = "staging" }).ToListAsync()).ShouldHaveSingleItem();
    }

    [Fact]
    public async Task Audit_trail_batch_results_and_statistics_are_read()
    {
        service.FixedAnswers[$"/api/approvals/{id}/audit"] = JsonNode.Parse("""
            {"items":[{"version":1,"type":"requested","at":"2026-01-31T09:00:00.000Z","actor":"user:ci","channel":"api","data":{"type":"requested"},
              "payload":"{}","record":"{}","prevHash":"00","hash":"11"}]}
            """)!;
        service.FixedAnswers["/api/approvals/batch"] = new JsonObject
        {
            ["results"] = new JsonArray(new JsonObject { ["id"] = id.ToString(), ["status"] = 404, ["approval"] = null, ["problem"] = Some.Problem(404, "not-found", "No.") }),
        };
        service.FixedAnswers["/api/approvals/statistics"] = JsonNode.Parse("""
            {"total":4,"byOutcome":{"approved":3,"pending":1},"byCause":{"votes":3},"timeToDecisionMs":{"average":10.5,"p50":9,"p95":20},
             "timeoutRate":0,"escalationRate":0.25,"activeApprovers":2,
             "perWorkflow":[{"workflowId":null,"total":4,"approved":3,"rejected":0,"cancelled":0,"pending":1,"timeToDecisionMs":{"average":null,"p50":null,"p95":null}}],
             "perApprover":[{"approver":"user:ann","approved":3,"rejected":0,"responseMs":{"average":1,"p50":1,"p95":1}}]}
            """)!;

        (await client.AuditAsync(id)).ShouldHaveSingleItem().Type.ShouldBe("requested");
        (await client.BatchAsync([new BatchDecision(id, Verdict.Approve)])).ShouldHaveSingleItem().Problem!.Code.ShouldBe("not-found");
        (await client.StatisticsAsync()).PerApprover.ShouldHaveSingleItem().Approved.ShouldBe(3);
        service.Requests.Single(request => request.Path.EndsWith("/batch", StringComparison.Ordinal)).Body
            .ShouldBe($$"""{"decisions":[{"id":"{{id}}","verdict":"approve"}]}""");
    }

    [Fact]
    public void Create_omits_fields_without_a_value_but_sends_null_for_no_timeout()
    {
        Written(new CreateApproval { Title = "A" }).ShouldBe("""{"title":"A","timeoutMs":0}""");
        Written(new CreateApproval { Title = "A", TimeoutMs = null, Priority = Priority.High }).ShouldBe("""{"title":"A","timeoutMs":null,"priority":"high"}""");
        Written(new CreateApproval { Title = "A", Policy = "p", Initiator = "user:ann", Concurrency = "c", ValidForMs = 1 })
            .ShouldBe("""{"title":"A","policy":"p","initiator":"user:ann","concurrency":"c","validForMs":1,"timeoutMs":0}""");
        Written(new CreateApproval { Title = "A", Highlights = [new Highlight { Path = "/a", Kind = "money", Currency = "EUR" }], Link = "https://ci.example.com/1" })
            .ShouldBe("""{"title":"A","highlights":[{"path":"/a","kind":"money","currency":"EUR"}],"link":"https://ci.example.com/1","timeoutMs":0}""");
        Written(new CreateApproval { Title = "A", Stages = [new Stage("s", [new Rule(["group:x"], 2)])] })
            .ShouldBe("""{"title":"A","stages":[{"name":"s","rules":[{"from":["group:x"],"min":2}]}],"timeoutMs":0}""");
    }

    [Fact]
    public void Create_read_from_a_file_distinguishes_a_missing_timeout_from_null()
    {
        JsonSerializer.Deserialize("""{"title":"A"}""", ClientJson.Default.CreateApproval)!.TimeoutMs.ShouldBe(0);
        JsonSerializer.Deserialize("""{"title":"A","timeoutMs":null}""", ClientJson.Default.CreateApproval)!.TimeoutMs.ShouldBeNull();
    }

    [Fact]
    public void Rule_read_from_a_file_needs_one_approval_unless_it_says_how_many() =>
        Written(JsonSerializer.Deserialize("""{"title":"A","stages":[{"rules":[{"from":["group:x"]}]}]}""", ClientJson.Default.CreateApproval)!)
            .ShouldBe("""{"title":"A","stages":[{"rules":[{"from":["group:x"],"min":1}]}],"timeoutMs":0}""");

    [Fact]
    public void Whole_number_read_from_a_file_may_have_a_point() =>
        Written(JsonSerializer.Deserialize("""{"title":"A","requireMinApprovers":2.0,"timeoutMs":1800000.0}""", ClientJson.Default.CreateApproval)!)
            .ShouldBe("""{"title":"A","requireMinApprovers":2,"timeoutMs":1800000}""");

    [Fact]
    public void Approval_with_unknown_fields_is_read()
    {
        var read = JsonSerializer.Deserialize(Some.Decided(Some.Pending(), "approved", "good").ToJsonString(), ClientJson.Default.Approval)!;
        read.Tags["team"].ShouldBe("payments");
        read.Context.GetProperty("build").GetInt32().ShouldBe(4711);
        read.Votes.ShouldHaveSingleItem().Inputs!.Value.GetProperty("ticket").GetString().ShouldBe("CHG-1");
        read.Decision!.Reason.ShouldBe("good");
        read.Stages[0].Rules[0].Min.ShouldBe(2);
    }

    [Fact]
    public void Approval_under_a_policy_is_read()
    {
        var json = Some.Pending();
        foreach (var (name, value) in JsonNode.Parse("""
            {"policy":{"name":"production","version":2},"initiator":"user:ann","concurrency":"shop","validForMs":60000,"validUntil":"2026-01-31T10:00:00.000Z","redeemed":["vault"],"highlights":[{"path":"/a","before":null,"after":null,"label":null,"kind":"text","currency":null}],"link":"https://ci.example.com/1"}
            """)!.AsObject())
            json[name] = value!.DeepClone();
        var read = JsonSerializer.Deserialize(json.ToJsonString(), ClientJson.Default.Approval)!;
        (read.Policy, read.Initiator, read.Concurrency, read.ValidForMs).ShouldBe((new PolicyReference("production", 2), "user:ann", "shop", 60_000));
        read.ValidUntil.ShouldBe(new DateTimeOffset(2026, 1, 31, 10, 0, 0, TimeSpan.Zero));
        read.Redeemed.ShouldBe(["vault"]);
        (read.Highlights.Single().Path, read.Highlights.Single().Kind, read.Link).ShouldBe(("/a", "text", "https://ci.example.com/1"));
        JsonSerializer.Deserialize(Some.Pending().ToJsonString(), ClientJson.Default.Approval)!.Redeemed.ShouldBeEmpty();
    }

    private static string Written(CreateApproval request) => JsonSerializer.Serialize(request, ClientJson.Default.CreateApproval);
}
