using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Commands;

public sealed class OperatorTests
{
    private const string Key = """{"id":"0199aaaa-0000-7000-8000-000000000002","key":KEY,"prefix":"ak_abc","name":"ci","roles":["requester"],"groups":[],"createdAt":"2026-01-31T09:00:00.000Z","expiresAt":null}""";

    [Fact]
    public async Task Key_is_created_listed_and_revoked()
    {
        var service = new FakeService()
            .On("POST /api/keys", Key.Replace("KEY", "\"ak_abcdef\"", StringComparison.Ordinal), HttpStatusCode.Created)
            .On("GET /api/keys", $$"""{"items":[{{Key.Replace("\"key\":KEY,", "", StringComparison.Ordinal)}}]}""")
            .On("DELETE /api/keys/0199aaaa-0000-7000-8000-000000000002", "", HttpStatusCode.NoContent);
        var run = await Run.Async(service, "key", "create", "ci", "--role", "requester", "--role", "auditor", "--group", "ops", "--expires", "2030-01-31");
        run.Exit.ShouldBe(0, run.Error);
        run.Output.ShouldContain("ak_abcdef");
        service.Calls[0].Body.ShouldBe("""{"name":"ci","roles":["requester","auditor"],"groups":["ops"],"expiresAt":"2030-01-31T00:00:00+00:00"}""");
        (await Run.Async(service, "key", "list")).Output.ShouldContain("ak_abc…");
        (await Run.Async(service, "key", "revoke", "0199aaaa-0000-7000-8000-000000000002")).ShouldBe(new Run(0, "", "API key revoked.\n"));
    }

    [Fact]
    public async Task Key_whose_only_answer_was_lost_is_not_shown_as_if_it_could_be_used()
    {
        var service = new FakeService().On("POST /api/keys", "", HttpStatusCode.ServiceUnavailable).On("POST /api/keys", Key.Replace("KEY", "null", StringComparison.Ordinal));
        var run = await Run.Async(service, "key", "create", "ci", "--role", "requester");
        run.Exit.ShouldBe(1);
        run.Error.ShouldContain("approvals key revoke 0199aaaa-0000-7000-8000-000000000002");
        service.Calls.Select(call => call.IdempotencyKey).Distinct().Count().ShouldBe(1);
    }

    [Fact]
    public async Task Person_is_exported_and_erased_in_as_many_portions_as_the_service_makes()
    {
        var service = new FakeService()
            .On("GET /api/people/ann%40example.com/export", """{"person":"user:ann@example.com","approvals":[{"id":1}],"nextCursor":"next"}""")
            .On("GET /api/people/ann%40example.com/export", """{"person":"user:ann@example.com","approvals":[{"id":2}],"nextCursor":null}""")
            .On("POST /api/people/ann%40example.com/erase", """{"erased":3,"pending":[],"pseudonymized":4,"held":[],"nextCursor":null}""")
            .On("POST /api/people/ann%40example.com/erase", """{"erased":2,"pending":[],"nextCursor":"next"}""")
            .On("POST /api/people/ann%40example.com/erase", $$"""{"erased":1,"pending":["{{FakeService.Id}}"],"nextCursor":null,"remaining":[{"kind":"policy","name":"production","reason":"It is history."}]}""");
        var exported = JsonElement.Parse((await Run.Async(service, "person", "export", "ann@example.com")).Output);
        exported.GetProperty("approvals").EnumerateArray().Select(approval => approval.GetProperty("id").GetInt32()).ShouldBe([1, 2]);

        var unconfirmed = await Run.Async(service, "person", "erase", "ann@example.com", "--reason", "Ticket 7");
        unconfirmed.Exit.ShouldBe(2, "nobody said --yes");
        unconfirmed.Error.ShouldContain("erases the content of 3 requests. 4 other requests keep their content");
        service.Calls[^1].Body.ShouldNotContain("Ticket", customMessage: "a server without dry runs must refuse the call");
        var erased = await Run.Async(service, "person", "erase", "ann@example.com", "--reason", "Ticket 7", "--yes");
        erased.Exit.ShouldBe(0, erased.Error);
        erased.Output.ShouldContain(FakeService.Id[^8..]);
        erased.Error.ShouldStartWith("The person was removed from 3 requests.\n");
        erased.Error.ShouldContain("Not erased: policy production. It is history.");
        service.Calls.Select(call => call.Line.Split('?').ElementAtOrDefault(1))
            .ShouldBe([null, "cursor=next", "dryRun=true", null, "cursor=next"]);
        service.Calls[^1].Body.ShouldBe("""{"reason":"Ticket 7"}""");
    }

    [Fact]
    public async Task Logins_of_a_person_are_replaced_or_removed()
    {
        var service = new FakeService()
            .On("PATCH /api/people/ann%40example.com", """{"logins":["alee","annlee-acme"],"removed":{"logins":["ann"]}}""");

        var set = await Run.Async(service, "person", "edit", "ann@example.com", "--login", "AnnLee-acme", "--login", "alee");
        await Run.Async(service, "person", "edit", "ann@example.com", "--no-logins");
        var neither = await Run.Async(service, "person", "edit", "ann@example.com");
        var both = await Run.Async(service, "person", "edit", "ann@example.com", "--login", "alee", "--no-logins");
        var empty = await Run.Async(service, "person", "edit", "ann@example.com", "--login", "");

        set.Error.ShouldBe("Saved ann@example.com.\nCurrent logins: alee, annlee-acme. Removed: ann.\n");
        neither.Error.ShouldContain("Specify what to change");
        both.Error.ShouldContain("Specify either --login or --no-logins.");
        empty.Error.ShouldContain("To remove all logins, use --no-logins.");
        service.Calls.Select(call => call.Body).ShouldBe(["""{"logins":["AnnLee-acme","alee"]}""", """{"logins":[]}"""]);
    }

    [Fact]
    public async Task Person_is_invited_by_email_and_unlocked()
    {
        var service = new FakeService()
            .On("POST /api/invitations", """{"url":null,"expiresAt":"2026-01-31T09:00:00.000Z"}""", HttpStatusCode.Created)
            .On("POST /api/people/ann%40example.com/unlock", """{"person":"user:ann@example.com"}""");
        var invited = await Run.Async(service, "person", "invite", "ann@example.com", "--display-name", "Ann Lee", "--send");
        invited.Output.ShouldBe("Emailed a link to ann@example.com.\n", invited.Error);
        service.Calls[0].Body.ShouldBe("""{"name":"ann@example.com","displayName":"Ann Lee","send":true}""");
        (await Run.Async(service, "person", "unlock", "ann@example.com")).Error.ShouldBe("Unlocked ann@example.com.\n");
    }

    [Fact]
    public async Task Person_is_signed_out_and_the_keys_that_still_work_are_shown()
    {
        var service = new FakeService().On(
            "POST /api/people/ann%40example.com/sign-out",
            $$"""{"person":"user:ann@example.com","signedOutAt":"2026-01-31T09:00:00.000Z","keys":[{{Key.Replace("\"key\":KEY,", "", StringComparison.Ordinal)}}]}""");
        var run = await Run.Async(service, "person", "sign-out", "ann@example.com");
        run.Exit.ShouldBe(0, run.Error);
        run.Output.ShouldContain("0199aaaa-0000-7000-8000-000000000002");
        run.Error.ShouldStartWith("Signed out user:ann@example.com.");
        run.Error.ShouldContain("approvals key revoke");
    }

    [Fact]
    public async Task Cluster_is_shown_and_drained()
    {
        var service = new FakeService()
            .On("GET /api/cluster", """
                {"nodes":[{"id":"n1","address":null,"state":"up","version":"0.1.0","startedAt":"2026-01-31T09:00:00.000Z","heartbeatAgeMs":800,"clockOffsetMs":0.1,"shards":[0,1,2],"armed":7,"active":1,"reachable":true}],
                 "pending":12,"overdue":0,"backlog":3,"journalLagMs":0,"isExact":true,"self":"n1","channels":[]}
                """)
            .On("POST /api/cluster/drain", """{"node":"n1"}""", HttpStatusCode.Accepted);
        (await Run.Async(service, "cluster", "status")).Output.ShouldMatch(@"n1 +up +0\.1\.0 .* 3 +7\n[\s\S]*Pending approvals +12");
        (await Run.Async(service, "cluster", "drain", "n1")).Output.ShouldContain("Node n1 is leaving the cluster.");
        (await Run.Async(service, "cluster", "drain")).Exit.ShouldBe(0);
        service.Calls.Select(call => call.Body).ShouldBe(["", """{"node":"n1"}""", "{}"]);
    }

    [Theory]
    [InlineData("""{"id":"0199aaaa-0000-7000-8000-000000000003","status":"sent","code":null,"error":null,"durationMs":12}""", 0)]
    [InlineData("""{"id":"0199aaaa-0000-7000-8000-000000000003","status":"failed","code":500,"error":"The receiver failed.","durationMs":12}""", 1)]
    public async Task Webhook_test_fails_when_the_endpoint_does(string answer, int code)
    {
        var service = new FakeService().On("POST /api/webhooks/default/test", answer).On("POST /api/webhooks/on%20call/test", answer);
        (await Run.Async(service, "webhook", "test")).Exit.ShouldBe(code);
        (await Run.Async(service, "webhook", "test", "on call")).Exit.ShouldBe(code);
    }

    [Fact]
    public async Task Webhook_replay_sends_again_what_failed_or_the_one_that_is_named()
    {
        static string Delivery(int id, string channel, string status) =>
            $$"""{"id":"0199aaaa-0000-7000-8000-00000000000{{id}}","channel":"{{channel}}","recipient":"default","event":"decided","status":"{{status}}","attempts":3,"lastError":null,"sentAt":null}""";
        var service = new FakeService()
            .On($"GET /api/approvals/{FakeService.Id}/notifications", $$"""{"items":[{{Delivery(1, "webhook", "failed")}},{{Delivery(2, "webhook", "sent")}},{{Delivery(3, "email", "failed")}}]}""")
            .On("POST /api/deliveries/0199aaaa-0000-7000-8000-000000000001/retry", Delivery(1, "webhook", "pending"))
            .On("POST /api/deliveries/0199aaaa-0000-7000-8000-000000000002/retry", Delivery(2, "webhook", "pending"));
        (await Run.Async(service, "webhook", "replay", FakeService.Id)).Error.ShouldBe("Deliveries resent: 1.\n");
        (await Run.Async(service, "webhook", "replay", FakeService.Id, "--delivery", "0199aaaa-0000-7000-8000-000000000002")).Error.ShouldBe("Deliveries resent: 1.\n");
        service.Calls.Where(call => call.Line.StartsWith("POST", StringComparison.Ordinal)).Select(call => call.Line[^7]).ShouldBe(['1', '2']);
        (await Run.Async(service, "webhook", "replay", FakeService.Id, "--delivery", "0199aaaa-0000-7000-8000-000000000003")).Exit.ShouldBe(1);
    }

    [Fact]
    public async Task Template_that_is_tried_comes_from_standard_input_and_one_part_is_printed_alone()
    {
        var service = new FakeService().On("POST /api/templates/preview", """{"template":"approval-requested","channel":"email","parts":{"subject":"Approve Deploy"}}""");
        var run = await Run.Async(service, "{{approval.title}}", CancellationToken.None, "template", "preview", "approval-requested", "--part", "subject", "--source", "-", "--approval", FakeService.Id);
        run.ShouldBe(new Run(0, "Approve Deploy\n", ""));
        service.Calls.Single().Body.ShouldBe($$$"""{"template":"approval-requested","channel":"email","part":"subject","source":"{{approval.title}}","approvalId":"{{{FakeService.Id}}}"}""");
    }

    [Fact]
    public async Task Audit_chain_of_an_approval_is_computed_again()
    {
        var rows = Chain(3);
        (await VerifyAsync(rows)).Exit.ShouldBe(0);
        (await VerifyAsync([rows[0], rows[2]])).Error.ShouldContain("Version 2 is missing.");
        (await VerifyAsync([rows[0], rows[1] with { Payload = "{\"by\":\"user:eve\"}" }, rows[2]])).Error.ShouldContain("The payload of version 2 was modified.");
        (await VerifyAsync([rows[0], rows[1] with { Payload = null }, rows[2]])).Exit.ShouldBe(0);
        (await VerifyAsync([rows[0], rows[1] with { Record = rows[1].Record + " " }, rows[2]])).Error.ShouldContain("The hash of version 2 does not match the previous entry");
    }

    [Theory]
    [InlineData("db", "migrate")]
    [InlineData("doctor")]
    [InlineData("rebuild", "--all")]
    [InlineData("audit", "verify")]
    [InlineData("audit", "export")]
    public async Task Commands_of_the_host_say_where_they_work(params string[] args)
    {
        var run = await Run.Async(new FakeService(), args);
        run.Exit.ShouldBe(2);
        run.Error.ShouldContain("APPROVALS_HOST_DLL set to the path of Approvals.Host.dll or approvals-server");
    }

    /// <summary>The service of an archive is a program, and brings its own .NET.</summary>
    [Fact]
    [Trait("Tier", "Release")]
    public async Task Commands_of_the_host_start_a_program_as_it_is() =>
        (await Shell.RunAsync("approvals doctor --send-to ann@example.com", [("APPROVALS_HOST_DLL", "/bin/echo")])).Output.ShouldBe("doctor --send-to ann@example.com\n");

    private static async Task<Run> VerifyAsync(IReadOnlyList<Row> rows)
    {
        var body = JsonSerializer.Serialize(new { items = rows }, JsonSerializerOptions.Web);
        return await Run.Async(new FakeService().On($"GET /api/approvals/{FakeService.Id}/audit", body), "audit", "show", FakeService.Id);
    }

    private static List<Row> Chain(int length)
    {
        var (rows, previous) = (new List<Row>(), new string('0', 64));
        for (var version = 1; version <= length; version++)
        {
            var payload = $$"""{"by":"user:ann","salt":"{{version}}"}""";
            var record = $$"""{"approvalId":"{{FakeService.Id}}","version":{{version}},"payloadHash":"{{Hash(payload)}}"}""";
            rows.Add(new Row(version, "commented", "2026-01-31T09:00:00.000Z", "user:ann", "api", payload, record, previous, previous = Hash(previous + record)));
        }

        return rows;
    }

    private static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private sealed record Row(int Version, string Type, string At, string Actor, string Channel, string? Payload, string Record, string PrevHash, string Hash);
}
