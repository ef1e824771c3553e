using System.Text.Json;
using Approvals.Application.PersonalData;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.PersonalData;

/// <summary>Operators export and erase everything about a person, and old approvals are erased by themselves.</summary>
public abstract class PersonalDataTests(SharedServices services)
{
    private static readonly User Ci = User.Of("ci@company.com", ["requester"]);
    private static readonly User Bob = User.Approver("bob@company.com");
    private static readonly User Root = User.Of("root@company.com", ["operator"]);

    private readonly Service service = services.One;

    [Fact]
    public async Task Export_has_what_a_person_asked_voted_wrote_and_was_told()
    {
        var eve = User.Of("eve@company.com", ["requester", "approver"]);
        var own = await service.CreateAsync(eve, new { title = "Eve's plan", approvers = new[] { "user:bob@company.com" } });
        var voted = await AskAsync(eve);
        (await voted.Approve(eve, new { comment = "Eve agrees" })).Expect(200);
        (await voted.Post(eve, "/comments", new { text = "Eve adds" })).Expect(201);
        await service.SendAsync(eve, HttpMethod.Put, "/api/preferences", new { timeZone = "Europe/Berlin" });
        await AskAsync(Bob);

        JsonElement export = default;
        await Eventually.Async(async () =>
        {
            export = (await service.GetAsync(Root, "/api/people/eve@company.com/export")).Expect(200).Json;
            return Of(voted).GetProperty("deliveries").GetArrayLength() > 0;
        });
        export.GetProperty("person").GetString().ShouldBe("user:eve@company.com");
        export.GetProperty("preferences").GetProperty("timeZone").GetString().ShouldBe("Europe/Berlin");
        export.GetProperty("nextCursor").ValueKind.ShouldBe(JsonValueKind.Null);
        export.GetProperty("approvals").EnumerateArray().Select(approval => approval.GetProperty("id").GetString()).ShouldBe([own.Id, voted.Id]);
        Of(own).GetProperty("events")[0].GetProperty("data").GetProperty("event").GetProperty("request").GetProperty("title").GetString().ShouldBe("Eve's plan");
        Of(voted).GetProperty("votes")[0].GetProperty("comment").GetString().ShouldBe("Eve agrees");
        Of(voted).GetProperty("comments")[0].GetProperty("text").GetString().ShouldBe("Eve adds");
        Of(voted).GetProperty("events").EnumerateArray().Select(row => row.GetProperty("type").GetString()).ShouldBe(["vote-cast", "commented"]);

        JsonElement Of(Approval approval) => export.GetProperty("approvals").EnumerateArray().Single(one => one.GetProperty("id").GetString() == approval.Id);
    }

    [Fact]
    public async Task Erasure_leaves_pending_approvals_and_is_finished_by_a_repeat()
    {
        var pat = User.Approver("patricia@company.com");
        var (decided, pending) = (await AskAsync(pat), await AskAsync(pat));
        (await decided.Approve(pat, new { comment = "Pat agrees" })).Expect(200);

        var first = await EraseAsync(pat);
        (first.Json.GetProperty("erased").GetInt32(), first.Json.GetProperty("pending")[0].GetString()).ShouldBe((1, pending.Id));
        (await decided.Get(Root)).Text.ShouldNotContain("patricia@company.com");
        (await decided.Get(Root, "/notifications")).Text.ShouldNotContain("patricia@company.com");
        (await decided.Get(pat)).Expect(401);
        (await pending.Get(Root)).Text.ShouldContain("patricia@company.com");

        (await pending.Post(Root, "/cancel")).Expect(200);
        (await EraseAsync(pat)).Json.GetProperty("pseudonymized").GetInt32().ShouldBe(1);
        (await pending.Get(Root)).Text.ShouldNotContain("patricia@company.com");
        var last = (await EraseAsync(pat)).Json;
        (last.GetProperty("erased").GetInt32(), last.GetProperty("pending").GetArrayLength()).ShouldBe((0, 0));
        (await service.GetAsync(Root, "/api/people/user:patricia@company.com/export")).Json.GetProperty("approvals").GetArrayLength().ShouldBe(0);
    }

    [Fact]
    public async Task Erasure_of_a_request_removes_its_concurrency_group_and_input_defaults()
    {
        var approval = await service.CreateAsync(Ci, new
        {
            title = "Refund",
            approvers = new[] { "user:" + Bob.Name },
            concurrency = "customer-private",
            inputs = new[] { new { name = "account", @default = "account-private" } },
        });
        (await approval.Post(Root, "/cancel")).Expect(200).Text.ShouldContain("account-private");

        (await approval.Post(Root, "/erase", new { reason = "Asked to be forgotten" })).Expect(200).Text.ShouldNotContain("-private");
        (await approval.Get(Root)).Expect(200).Text.ShouldNotContain("-private");
    }

    [Fact]
    public async Task Erasure_of_a_person_clears_the_run_and_host_of_their_agents()
    {
        var kim = User.Approver("kiki@company.com");
        await CreateKeyAsync("owned-agent", new { owner = "user:" + kim.Name, run = "Kim's tax return", host = "kims-laptop" });
        await CreateKeyAsync("naming-agent", new { owner = "user:" + Bob.Name, run = "Offboard Kim@company.com" });
        await CreateKeyAsync("unrelated-agent", new { owner = "user:" + Bob.Name, run = "Nightly build" });

        (await EraseAsync(kim)).Expect(200);

        var keys = (await service.GetAsync(Root, "/api/keys")).Expect(200).Text;
        foreach (var text in new[] { "tax return", "kims-laptop", kim.Name })
            keys.ShouldNotContain(text, Case.Insensitive);
        keys.ShouldContain("Nightly build");

        async Task CreateKeyAsync(string name, object agent) => (await service.PostAsync(Root, "/api/keys", new { name, roles = new[] { "requester" }, agent })).Expect(201);
    }

    [Fact]
    public async Task Erasure_of_a_person_lists_the_policies_whose_history_names_them()
    {
        var lee = User.Of("leo@company.com", ["operator"]);
        await PutAsync(Root, "erasure-approver", lee);
        await PutAsync(Root, "erasure-approver", Bob);
        await PutAsync(lee, "erasure-author", Bob);
        await PutAsync(Root, "erasure-unrelated", Bob);

        var remaining = (await EraseAsync(lee)).Expect(200).Json.GetProperty("remaining").EnumerateArray().ToList();

        remaining.Select(record => record.GetProperty("name").GetString()).ShouldBe(["erasure-approver", "erasure-author"]);
        remaining[0].GetProperty("kind").GetString().ShouldBe("policy");
        remaining[0].GetProperty("reason").GetString()!.ShouldContain("history");

        async Task PutAsync(User author, string name, User approver) =>
            (await service.SendAsync(author, HttpMethod.Put, "/api/policies/" + name, new { approvers = new[] { "user:" + approver.Name } })).Status.ShouldBeOneOf(200, 201);
    }

    [Fact]
    public async Task Erasure_that_would_leave_the_name_in_the_journal_is_refused()
    {
        (await EraseAsync(Root)).ExpectProblem(400, "invalid-request");
        (await EraseAsync(Bob, "bob@company.com has left")).ExpectProblem(400, "invalid-request");
        (await EraseAsync(Bob, " ")).ExpectProblem(400, "invalid-request");
        (await service.PostAsync(Root, "/api/people/a%0Ab/erase", new { reason = "left" })).ExpectProblem(400, "invalid-request");
        (await service.GetAsync(Root, "/api/people/bob@company.com/export?cursor=x")).ExpectProblem(400, "invalid-request");
        (await service.GetAsync(Bob, "/api/people/bob@company.com/export")).ExpectProblem(403, "forbidden");
    }

    [Fact]
    public async Task Sign_out_ends_the_tokens_and_streams_of_one_person_on_every_node()
    {
        var now = TimeProvider.System.GetUtcNow();
        var max = User.Issued(now, "max@company.com", ["approver", "operator"]);
        var key = (await services.One.PostAsync(max, "/api/keys", new { name = "worker", roles = new[] { "requester" } })).Expect(201).String("id");
        var embedded = new User(max.Name, (await services.One.PostAsync(max, "/api/embed-tokens", new { lifetimeMs = 3_600_000 })).Expect(201).String("token"));
        await using var stream = await services.Two.ListenAsync(max);
        await stream.PositionAsync();

        (await services.One.PostAsync(Bob, "/api/people/max@company.com/sign-out")).ExpectProblem(403, "forbidden");
        var answer = (await services.One.PostAsync(Root, "/api/people/max@company.com/sign-out")).Expect(200);
        answer.String("person").ShouldBe("user:max@company.com");
        answer.Json.GetProperty("keys").EnumerateArray().ShouldHaveSingleItem().GetProperty("id").GetString().ShouldBe(key);

        foreach (var user in new[] { max, embedded })
        {
            (await services.One.GetAsync(user, "/api/approvals/pending")).Expect(401);
            await Eventually.Async(async () => (await services.Two.GetAsync(user, "/api/approvals/pending")).Status == 401);
        }

        await stream.UntilClosedAsync();
        stream.Closed.ShouldBe(System.Net.WebSockets.WebSocketCloseStatus.PolicyViolation);
        // Dated a little ahead, because times of issue have whole seconds.
        (await services.One.GetAsync(User.Issued(now.AddSeconds(20), max.Name, ["approver"]), "/api/approvals/pending")).Expect(200);
        (await services.Two.GetAsync(Bob, "/api/approvals/pending")).Expect(200);
    }

    [Fact]
    public async Task Operators_find_the_forms_on_a_page()
    {
        (await service.GetAsync(Root, "/cluster")).Expect(200).Text.ShouldContain("href=\"/people\"");
        (await service.GetAsync(Root, "/people")).Expect(200).Text.ShouldContain("href=\"/people/data\"");
        (await service.GetAsync(Root, "/people/data")).Expect(200).Text.ShouldContain("action=\"/people/erase\"");
        (await service.GetAsync(Bob, "/people")).Expect(403);
    }

    [Fact]
    public async Task Old_approvals_are_erased_once_by_the_command_of_operators()
    {
        var (rejected, approved) = (await AskAsync(Bob), await AskAsync(Bob));
        (await rejected.Reject(Bob)).Expect(200);
        (await approved.Approve(Bob)).Expect(200);
        var rules = new RetentionOptions { Approvals = [new ApprovalRetentionRule(DecidedAs.Rejected, TimeSpan.FromMilliseconds(1))] };
        var nodes = new[] { services.One, services.Two }.Select(node => ActivatorUtilities.CreateInstance<ApprovalRetention>(node.Services, rules)).ToList();
        await Eventually.Async(async () =>
        {
            await Task.WhenAll(nodes.Select(node => node.EraseAsync(default)));
            return (await rejected.Get(Root)).String("title") == "(erased)";
        });

        await Task.WhenAll(nodes.Select(node => node.EraseAsync(default)));
        var events = (await rejected.Get(Root, "/audit")).Json.GetProperty("items").EnumerateArray().Where(row => row.GetProperty("type").GetString() == "erased").ToList();
        events.ShouldHaveSingleItem().GetProperty("actor").GetString().ShouldBe("service:retention");
        events[0].GetProperty("data").GetProperty("event").GetProperty("reason").GetString().ShouldBe("retention: older than Retention:Approvals:Rejected allows");
        (await approved.Get(Root)).String("title").ShouldBe("Deploy");
    }

    [Fact]
    public async Task Automatic_approval_is_erased_after_its_own_period_and_keeps_its_readers()
    {
        var voted = await AskAsync(Bob);
        (await voted.Approve(Bob)).Expect(200);
        var automatic = await service.CreateAsync(Ci, new
        {
            title = "List files",
            approvers = new[] { "user:" + Bob.Name },
            context = new { command = "ls" },
            autoApprove = new { path = "/command", op = "eq", value = "ls" },
        });
        var rules = new RetentionOptions { Approvals = [new ApprovalRetentionRule(DecidedAs.Automatic, TimeSpan.FromMilliseconds(1))] };
        var nodes = new[] { services.One, services.Two }
            .Select(node => ActivatorUtilities.CreateInstance<ApprovalRetention>(node.Services, rules)).ToList();

        await Eventually.Async(async () =>
        {
            await Task.WhenAll(nodes.Select(node => node.EraseAsync(default)));
            return (await automatic.Get(Bob)).String("title") == "(erased)";
        });

        (await voted.Get(Bob)).String("title").ShouldBe("Deploy");
    }

    private Task<Approval> AskAsync(User approver) => service.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "user:" + approver.Name } });

    private Task<Reply> EraseAsync(User person, string reason = "Asked to be forgotten") => service.PostAsync(Root, $"/api/people/{person.Name}/erase", new { reason });
}
