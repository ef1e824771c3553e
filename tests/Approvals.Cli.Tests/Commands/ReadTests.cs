using System.Net;
using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Commands;

/// <summary>Commands that only read, and how results and errors are printed.</summary>
public sealed class ReadTests
{
    private const string Show = $"GET /api/approvals/{FakeService.Id}";

    [Theory]
    [InlineData(FakeService.Id)]
    [InlineData("https://approvals.example.com/approvals/" + FakeService.Id)]
    [InlineData("https://example.com/below/approvals/" + FakeService.Id + "/?from=mail#votes")]
    public async Task Approval_is_named_by_its_id_or_the_address_of_its_page(string name)
    {
        var run = await Run.Async(new FakeService().On(Show, FakeService.Approval()), "show", name);
        run.Exit.ShouldBe(0, run.Error);
        run.Output.ShouldContain("Deploy 4711");
    }

    [Fact]
    public async Task Progress_names_the_stage_if_there_are_several()
    {
        const string Stages = """
            "stage":1,"stages":[{"name":"review","rules":[]},{"name":"release","rules":[]}],"progress":
            """;
        var run = await Run.Async(new FakeService().On(Show, FakeService.Approval().Replace("\"progress\":", Stages, StringComparison.Ordinal)), "show", FakeService.Id);
        run.Output.ShouldContain("stage 2 of 2 (release): 0 of 1");
    }

    [Theory]
    [InlineData("0199aaa")]
    [InlineData("https://example.com/approvals/")]
    [InlineData("ftp://example.com/" + FakeService.Id)]
    public async Task Anything_else_names_no_approval(string name)
    {
        var service = new FakeService();
        var run = await Run.Async(service, "show", name);
        run.Exit.ShouldBe(2);
        run.Error.ShouldContain($"'{name}' is not a valid request ID or URL.");
        service.Calls.ShouldBeEmpty();
    }

    [Fact]
    public async Task Json_is_the_answer_of_the_service_as_it_is()
    {
        var run = await Run.Async(new FakeService().On(Show, FakeService.Approval()), "show", FakeService.Id, "--output", "json");
        run.Output.ShouldBe(FakeService.Approval() + "\n");
        run.Error.ShouldBeEmpty();
    }

    [Fact]
    public async Task Table_shows_what_cannot_be_seen_and_keeps_each_row_on_one_line_without_colours()
    {
        var title = "[red]Deploy\u202E " + new string('x', 150);
        var run = await Run.Async(new FakeService().On("GET /api/approvals/pending", $$"""{"items":[{{FakeService.Approval(title: title)}}],"nextCursor":"abc"}"""), "list", "--limit", "1");
        run.Output.ShouldNotContain("\u001b");
        run.Output.TrimEnd('\n').Split('\n').Length.ShouldBe(2);
        run.Output.ShouldContain("[red]Deploy[U+202E] xxx");
        run.Error.ShouldContain("--cursor abc");
    }

    [Fact]
    public async Task Line_of_a_comment_does_not_look_like_another_comment()
    {
        var approval = FakeService.Approval().Replace(
            "\"votes\":[]",
            "\"votes\":[],\"comments\":" + """[{"by":"user:eve","text":"Hm.\nuser:ann, 2026-01-31 09:00:00Z: Fine.","channel":"api","at":"2026-01-31T09:00:00.000Z"}]""",
            StringComparison.Ordinal);
        var run = await Run.Async(new FakeService().On(Show, approval), "show", FakeService.Id);
        run.Output.ShouldContain("user:eve, 2026-01-31 09:00:00Z: Hm.");
        run.Output.ShouldContain("| user:ann, 2026-01-31 09:00:00Z: Fine.");
    }

    [Fact]
    public async Task List_says_that_a_search_is_incomplete()
    {
        var service = new FakeService().On("GET /api/approvals/pending", """{"items":[],"nextCursor":null,"searchIncomplete":true}""");
        var run = await Run.Async(service, "list");
        run.Error.ShouldStartWith("Search results may be incomplete while the server rebuilds its search index.\n");
    }

    [Fact]
    public async Task List_names_what_the_service_cannot_read()
    {
        var run = await Run.Async(
            new FakeService().On("GET /api/approvals/pending", $$"""
                {"items":[],"nextCursor":null,"unreadable":[
                  {"id":"{{FakeService.Id}}","version":3,"status":"pending","title":"Deploy 4711","requester":"user:ci","createdAt":"2026-01-31T08:00:00.000Z"}]}
                """),
            "list");
        run.Error.ShouldBe($"This server version cannot read request {FakeService.Id}: Deploy 4711 (pending)\n");
    }

    [Theory]
    [InlineData("list", "pending")]
    [InlineData("history", "history")]
    public async Task Long_list_takes_several_pages_and_is_one_answer(string command, string path)
    {
        static string Page(int from, int count, string next) => $$"""{"items":[{{string.Join(',', Enumerable.Range(from, count).Select(number => FakeService.Approval(title: $"Nr. {number} – é")))}}],"nextCursor":{{next}}}""";
        var service = new FakeService().On($"GET /api/approvals/{path}", Page(1, 200, "\"a+b\"")).On($"GET /api/approvals/{path}", Page(201, 50, "\"c\""));
        var run = await Run.Async(service, command, "--limit", "250", "--output", "json");
        run.Exit.ShouldBe(0, run.Error);
        service.Calls.Select(call => call.Line).ShouldBe([$"GET /api/approvals/{path}?limit=200", $"GET /api/approvals/{path}?limit=50&cursor=a%2Bb"]);
        var answer = JsonNode.Parse(run.Output)!;
        answer["items"]!.AsArray().Count.ShouldBe(250);
        answer["nextCursor"]!.GetValue<string>().ShouldBe("c");
        run.Output.ShouldContain("Nr. 250 – é");
    }

    [Fact]
    public async Task List_sends_its_filters()
    {
        var service = new FakeService().On("GET /api/approvals/pending", """{"items":[],"nextCursor":null}""").On("GET /api/approvals/history", """{"items":[],"nextCursor":null}""");
        (await Run.Async(service, "list", "--mine", "--query", "a b", "--tag", "team=payments", "--sort", "created", "--limit", "5", "--priority", "high", "--workflow", "w", "--requester", "user:ci")).Exit.ShouldBe(0);
        service.Calls[0].Line.ShouldBe("GET /api/approvals/pending?mine=true&sort=created&q=a%20b&workflowId=w&requester=user%3Aci&tag=team%3Apayments&priority=high&limit=5&warnings=true");
        (await Run.Async(service, "history", "--status", "rejected", "--from", "2026-01-31", "--to", "2026-02-01T12:00:00+02:00", "--approver", "user:ann", "--cursor", "c")).Exit.ShouldBe(0);
        service.Calls[1].Line.ShouldBe("GET /api/approvals/history?status=rejected&from=2026-01-31T00%3A00%3A00.000Z&to=2026-02-01T10%3A00%3A00.000Z&approver=user%3Aann&limit=50&cursor=c");
    }

    [Theory]
    [InlineData("table")]
    [InlineData("json")]
    public async Task Last_line_of_a_watch_tells_the_decision_also_when_it_was_made_while_the_line_before_was_printed(string output)
    {
        var service = new FakeService()
            .On(Show, FakeService.Approval())
            .On(Show, FakeService.Approval("rejected"))
            .Refuse("GET /api/stream", HttpStatusCode.NotFound, "not-found", "No WebSocket passes.")
            .On("GET /embed/changes", """{"position":1,"reset":false,"moved":[]}""")
            .On("GET /embed/changes", $$"""{"position":2,"reset":false,"moved":[{"id":"{{FakeService.Id}}","version":2,"types":["commented"]}]}""")
            .On("GET /embed/changes", $$"""{"position":3,"reset":false,"moved":[{"id":"{{FakeService.Id}}","version":3,"types":["decided"]}]}""");
        var run = await Run.Async(service, "watch", FakeService.Id, "--output", output);
        run.Exit.ShouldBe(10, run.Error);
        var lines = run.Output.TrimEnd('\n').Split('\n');
        lines.Length.ShouldBe(2);
        lines[0].ShouldContain("commented");
        lines[1].ShouldContain("decided");
        service.Calls.Count(call => call.Line.StartsWith("GET /embed/changes", StringComparison.Ordinal)).ShouldBe(3, "the last line is the event itself");
    }

    [Theory]
    [InlineData("table")]
    [InlineData("json")]
    public async Task Watch_of_a_decided_approval_tells_the_decision_and_ends(string output)
    {
        var service = new FakeService()
            .On(Show, FakeService.Approval("rejected"))
            .Refuse("GET /api/stream", HttpStatusCode.NotFound, "not-found", "No WebSocket passes.")
            .On("GET /embed/changes", """{"position":1,"reset":false,"moved":[]}""");
        var run = await Run.Async(service, "watch", FakeService.Id, "--output", output);
        run.Exit.ShouldBe(10, run.Error);
        run.Output.TrimEnd('\n').Split('\n').ShouldHaveSingleItem().ShouldContain("decided");
    }

    [Fact]
    public async Task History_and_statistics_filter_by_automatic_approval_and_policy()
    {
        const string Answer = """
            {"total":1,"byOutcome":{"pending":1},"byCause":{},"timeToDecisionMs":{"average":null,"p50":null,"p95":null},"timeoutRate":0,
             "escalationRate":0,"activeApprovers":0,"perWorkflow":[],"perApprover":[],
             "perPolicy":[{"policy":"refunds","total":1,"approved":0,"rejected":0,"cancelled":0,"pending":1,"timeToDecisionMs":null}]}
            """;
        var service = new FakeService()
            .On("GET /api/approvals/history", """{"items":[],"nextCursor":null}""")
            .On("GET /api/approvals/statistics", Answer);

        await Run.Async(service, "history", "--automatic", "true");
        var run = await Run.Async(service, "stats", "--automatic", "false", "--policy", "refunds");

        service.Calls[0].Line.ShouldBe("GET /api/approvals/history?automatic=true&limit=50");
        service.Calls[1].Line.ShouldBe("GET /api/approvals/statistics?automatic=false&policy=refunds");
        run.Output.ShouldContain("refunds");
    }

    [Fact]
    public async Task Lists_and_statistics_filter_deployments_and_print_their_failures()
    {
        const string Empty = """{"items":[],"nextCursor":null}""";
        const string Answer = """
            {"total":40,"byOutcome":{"approved":40},"byCause":{},"timeToDecisionMs":{"average":null,"p50":null,"p95":null},"timeoutRate":0,
             "escalationRate":0,"activeApprovers":0,"perWorkflow":[],"perApprover":[],
             "perDeployment":[{"service":"shop","environment":"staging","runs":40,"failed":2,"rollbacks":1,"timeToDecisionMs":null}]}
            """;
        var service = new FakeService()
            .On("GET /api/approvals/pending", Empty)
            .On("GET /api/approvals/history", Empty)
            .On("GET /api/approvals/statistics", Answer);
        string[] filters = ["--service", "shop", "--environment", "staging"];

        await Run.Async(service, ["list", .. filters]);
        await Run.Async(service, ["history", "--result", "failed", .. filters]);
        var run = await Run.Async(service, ["stats", .. filters]);

        service.Calls[0].Line.ShouldStartWith("GET /api/approvals/pending?service=shop&environment=staging&");
        service.Calls[1].Line.ShouldBe("GET /api/approvals/history?result=failed&service=shop&environment=staging&limit=50");
        service.Calls[2].Line.ShouldBe("GET /api/approvals/statistics?service=shop&environment=staging");
        run.Output.ShouldMatch(@"shop\s+staging\s+40\s+2\s+1");
    }

    [Fact]
    public async Task Statistics_are_printed_with_durations_for_people()
    {
        const string Answer = """
            {"total":12,"byOutcome":{"approved":9,"rejected":2,"cancelled":0,"pending":1},"byCause":{"votes":11},"timeToDecisionMs":{"average":1,"p50":754000,"p95":7380000},"timeoutRate":0.25,
             "escalationRate":0,"activeApprovers":1,"perWorkflow":[{"workflowId":"release","total":10,"approved":7,"rejected":2,"cancelled":0,"pending":1,"timeToDecisionMs":null}],
             "perApprover":[{"approver":"user:ann","approved":9,"rejected":2,"responseMs":{"average":1,"p50":30000,"p95":1}}]}
            """;
        var run = await Run.Async(new FakeService().On("GET /api/approvals/statistics", Answer), "stats", "--from", "30d");
        run.Exit.ShouldBe(0, run.Error);
        run.Output.ShouldContain("9 approved, 2 rejected, 1 pending");
        run.Output.ShouldContain("median 13m, 95th percentile 2h 3m");
        run.Output.ShouldContain("Other workflows");
        run.Output.ShouldNotContain("Other approvers");
        run.Output.ShouldContain("user:ann");
    }

    [Theory]
    [InlineData("unauthenticated", HttpStatusCode.Unauthorized,
        "The token has expired. Set APPROVALS_TOKEN to a valid API key or token.")]
    [InlineData("self-approval", HttpStatusCode.Forbidden, "The token has expired.")]
    [InlineData("already-decided", HttpStatusCode.Conflict, "The token has expired.")]
    public async Task Refusal_is_one_line_with_its_code_and_what_to_do(string code, HttpStatusCode status, string line)
    {
        var run = await Run.Async(new FakeService().Refuse(Show, status, code, "The token has expired."), "show", FakeService.Id);
        run.ShouldBe(new Run(1, "", $"{code}: {line}\n"));
    }

    [Fact]
    public async Task Fields_that_the_service_refuses_are_named()
    {
        var service = new FakeService().On(
            "POST /api/approvals", """{"status":400,"code":"invalid-request","detail":"Fields are wrong.","errors":{"approvers":["Must be user:NAME, group:NAME or service:NAME."]}}""",
            HttpStatusCode.BadRequest, "application/problem+json");
        var run = await Run.Async(service, "request", "--title", "Deploy", "--approver", "ann");
        run.ShouldBe(new Run(1, "", "invalid-request: --approver must be user:NAME, group:NAME or service:NAME.\n"));
    }

    [Fact]
    public async Task A_required_sign_in_has_a_remedy()
    {
        var service = new FakeService().On(
            Show, """{"status":403,"code":"sign-in-required","detail":"Too old."}""", HttpStatusCode.Forbidden, "application/problem+json");
        const string Remedy = "Use the request page, or sign in again in your browser and then run 'approvals login --allow vote'.";
        var run = await Run.Async(service, "show", FakeService.Id);
        run.ShouldBe(new Run(1, "", $"sign-in-required: Too old. {Remedy}\n"));
    }

    [Fact]
    public async Task A_service_at_another_address_is_named()
    {
        var service = new FakeService().On(Show, "https://service/api/approvals/" + FakeService.Id, HttpStatusCode.PermanentRedirect);
        (await Run.Async(service, "show", FakeService.Id)).ShouldBe(new Run(1, "", "http-308: The server redirected to https://service/. Use that URL instead.\n"));
    }

    [Fact]
    public async Task Answer_of_another_server_has_no_code()
    {
        var service = new FakeService().On(Show, "Not found", HttpStatusCode.NotFound, "text/plain");
        (await Run.Async(service, "show", FakeService.Id)).Error.ShouldStartWith("http://service/ is not an Approvals server");
    }

    [Fact]
    public async Task A_service_that_does_not_answer_is_named()
    {
        using var http = new HttpClient(new FakeService()) { BaseAddress = new Uri("http://elsewhere:1234/") };
        var client = new Client.ApprovalsClient(http, new Client.ApprovalsClientOptions { MaxAttempts = 1 });
        var failure = await Should.ThrowAsync<Client.ApprovalsException>(() => client.GetAsync(Guid.Empty));
        Cli.Errors.ErrorText.Of(failure, new Cli.Errors.ErrorContext(http.BaseAddress))
            .ShouldBe("Cannot reach http://elsewhere:1234/: Connection refused (elsewhere:1234). "
                + "Set APPROVALS_URL or --url to the URL of a running server.");
    }

    [Theory]
    [InlineData("--url", "localhost:8080", "'localhost:8080' is not a valid http or https URL.")]
    [InlineData("--url", "https://ann:secret@example.com", "The URL must not contain a user name or password.")]
    [InlineData("--token", "ak_ö", "The token contains spaces or non-ASCII characters.")]
    [InlineData("-o", "yaml", "yaml")]
    public async Task Options_of_all_commands_are_checked(string option, string value, string message)
    {
        var run = await Run.Async(new FakeService(), "show", FakeService.Id, option, value);
        run.Exit.ShouldBe(2);
        run.Error.ShouldContain(message);
        run.Output.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("key")]
    [InlineData]
    public async Task A_command_that_lacks_its_verb_prints_its_help_to_standard_error(params string[] args)
    {
        var run = await Run.Async(new FakeService(), args);
        run.Exit.ShouldBe(2);
        run.Output.ShouldBeEmpty();
        run.Error.ShouldContain("Commands:");
    }
}
