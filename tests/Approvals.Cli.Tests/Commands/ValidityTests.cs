using System.Net;
using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Commands;

/// <summary>Approvals that expire, are replaced or are exchanged for a token.</summary>
public sealed class ValidityTests
{
    private const string Create = "POST /api/approvals";
    private const string Get = $"GET /api/approvals/{FakeService.Id}";
    private const string Decision = Get + "/decision";
    private const string Redeem = $"POST /api/approvals/{FakeService.Id}/redeem";
    private const string Token = """{"token":"eyJ.a.b","expiresAt":"2026-01-31T09:05:00.000Z"}""";

    private static readonly string Approved = With("""
        "policy":{"name":"production","version":3},"initiator":"user:bob","concurrency":"shop","validForMs":5400000,"validUntil":"2026-01-31T10:30:00.000Z","redeemed":["vault"]
        """);

    [Fact]
    public async Task Request_under_a_policy_says_who_started_the_run_and_what_it_replaces()
    {
        var service = new FakeService().On(Create, FakeService.Approval());
        var run = await Run.Async(service, "request", "--title", "Deploy", "--policy", "production", "--initiator", "user:ann", "--concurrency", "shop", "--valid-for", "2h");
        run.Exit.ShouldBe(0, run.Error);
        service.Calls.Single().Body.ShouldBe("""{"title":"Deploy","policy":"production","initiator":"user:ann","concurrency":"shop","validForMs":7200000,"timeoutMs":0}""");
    }

    [Fact]
    public async Task Request_says_what_people_see_first_and_where_it_runs()
    {
        var service = new FakeService().On(Create, FakeService.Approval());
        var run = await Run.Async(service, "request", "--title", "Pay", "--link", "https://ci.example.com/1", "--highlights", """[{"path":"/amount","kind":"money","currency":"EUR"}]""");
        run.Exit.ShouldBe(0, run.Error);
        service.Calls.Single().Body.ShouldBe("""{"title":"Pay","highlights":[{"path":"/amount","kind":"money","currency":"EUR"}],"link":"https://ci.example.com/1","timeoutMs":0}""");
        foreach (var wrong in new[] { "/amount", """[{"pat":"/amount"}]""", "{}" })
            (await Run.Async(service, "request", "--title", "Pay", "--highlights", wrong)).Exit.ShouldBe(2, wrong);
    }

    [Fact]
    public async Task One_line_asks_waits_and_prints_the_token_alone()
    {
        var service = new FakeService().On(Create, FakeService.Approval()).On(Decision, Approved).On(Redeem, Token);
        string[] command = ["request", "--title", "Deploy", "--wait", "--redeem", "vault"];
        var run = await Run.Async(service, command);
        (run.Exit, run.Output).ShouldBe((0, "eyJ.a.b\n"));
        run.Error.ShouldMatch("Started by +user:bob, as reported by service:ci\n");
        service.Calls.Count(call => call.Line.StartsWith(Decision, StringComparison.Ordinal)).ShouldBe(1, "the wait has told that it counts");
        service.Calls[^1].Body.ShouldBe("""{"audience":"vault"}""");
        (await Run.Async(service, [.. command, "-o", "json"])).Output.ShouldBe(Token + "\n");
    }

    [Fact]
    public async Task Rejected_request_has_no_token()
    {
        var service = new FakeService().On(Create, FakeService.Approval()).On(Decision, FakeService.Approval("rejected")).On(Redeem, Token);
        var run = await Run.Async(service, "request", "--title", "Deploy", "--wait", "--redeem", "vault");
        (run.Exit, run.Output).ShouldBe((10, ""));
        run.Error.ShouldContain("Tests are red.");
        service.Has(Redeem).ShouldBeFalse();
        (await Run.Async(service, "request", "--title", "Deploy", "--redeem", "vault")).ShouldBe(new Run(2, "", "--redeem requires --wait.\n"));
    }

    [Fact]
    public async Task Approval_is_redeemed_for_the_facts_that_were_approved()
    {
        var service = new FakeService().On(Redeem, Token);
        (await Run.Async(service, "redeem", FakeService.Id, "--audience", "vault")).ShouldBe(new Run(0, "eyJ.a.b\n", ""));
        (await Run.Async(service, "redeem", FakeService.Id, "--audience", "vault", "--context", "{}")).Exit.ShouldBe(0);
        JsonNode.Parse(service.Calls[^1].Body)!["contextHash"]!.GetValue<string>().ShouldStartWith("sha256:44136fa3");
        (await Run.Async(service, "redeem", FakeService.Id)).Exit.ShouldBe(2);
    }

    [Theory]
    [InlineData("expired", HttpStatusCode.Gone, 14)]
    [InlineData("already-redeemed", HttpStatusCode.Conflict, 1)]
    public async Task Refused_token_says_why(string code, HttpStatusCode status, int exit)
    {
        var run = await Run.Async(new FakeService().Refuse(Redeem, status, code, "No token."), "redeem", FakeService.Id, "--audience", "vault");
        run.ShouldBe(new Run(exit, "", $"{code}: No token.\n"));
    }

    [Theory]
    [InlineData("pending", "wait", FakeService.Id)]
    [InlineData("approved", "wait", FakeService.Id)]
    [InlineData("pending", "request", "--title", "Deploy", "--wait")]
    public async Task Exit_code_tells_that_the_approval_has_expired(string found, params string[] command)
    {
        var expired = Approved.Replace("\"effectiveStatus\":\"approved\"", "\"effectiveStatus\":\"expired\"", StringComparison.Ordinal);
        var service = new FakeService().On(Create, FakeService.Approval())
            .On(Get, found == "pending" && command[0] == "wait" ? FakeService.Approval() : expired).On(Get, expired)
            .Refuse(Decision, HttpStatusCode.Gone, "expired", "It has expired.");
        var run = await Run.Async(service, [.. command, "-o", "json"]);
        (run.Exit, run.Output).ShouldBe((14, expired + "\n"));
        run.Error.ShouldContain("The approval has expired. Create a new request.\n");
    }

    [Theory]
    [InlineData("wait", FakeService.Id)]
    [InlineData("request", "--title", "Deploy", "--wait")]
    public async Task Approval_that_is_revoked_after_the_wait_has_returned_exits_with_14(params string[] command)
    {
        var service = new FakeService { CurrentStatus = "revoked" };
        service.On(Create, FakeService.Approval()).On(Get, FakeService.Approval()).On(Decision, FakeService.Approval("approved"));
        var run = await Run.Async(service, command);
        run.Exit.ShouldBe(14);
        run.Output.ShouldMatch("Status +revoked\n");
    }

    [Fact]
    public async Task Kept_key_of_an_approval_that_has_expired_asks_anew()
    {
        var service = new FakeService().Refuse(Create, HttpStatusCode.Conflict, "expired", "It has expired.").On(Create, FakeService.Approval()).On(Decision, Approved);
        (await Run.Async(service, "request", "--title", "Deploy", "--wait", "--idempotency-key", "build-4711")).Exit.ShouldBe(0);
        service.Calls.Take(2).Select(call => call.IdempotencyKey).ShouldBe(["build-4711", "build-4711+"]);
    }

    [Fact]
    public async Task Replaced_request_names_the_page_of_the_newer_one()
    {
        var replaced = FakeService.Approval("cancelled", "superseded").Replace("\"reason\":\"Tests are red.\"", "\"reason\":null,\"supersededBy\":\"0199aaaa-0000-7000-8000-000000000009\"", StringComparison.Ordinal);
        var run = await Run.Async(new FakeService().On(Create, FakeService.Approval()).On(Decision, replaced), "request", "--title", "Deploy", "--wait");
        run.Exit.ShouldBe(12);
        run.Output.ShouldMatch("Status +cancelled\nDecision +Cancelled .*because a newer request replaced it\n");
        run.Output.ShouldMatch("Replaced by +http://service/approvals/0199aaaa-0000-7000-8000-000000000009\n");
    }

    [Fact]
    public async Task Approval_is_shown_with_its_policy_and_its_time()
    {
        var shown = (await Run.Async(new FakeService().On(Get, Approved), "show", FakeService.Id)).Output;
        foreach (var line in (string[])["Policy +production, version 3", "Concurrency +shop", "Valid until +2026-01-31 10:30:00Z .*", "Redeemed for +vault"])
            shown.ShouldMatch(line + "\n");
    }

    private static string With(string fields) => FakeService.Approval("approved").Replace("\"fieldOfTomorrow\"", fields.Trim() + ",\"fieldOfTomorrow\"", StringComparison.Ordinal);
}
