using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Commands;

/// <summary><c>status</c>, <c>comment</c>, <c>show --web</c>, lists and the log of <c>run</c>.</summary>
[Trait("Tier", "CI")]
public sealed class EverydayCommandTests(RealService service) : IClassFixture<RealService>
{
    private const string Pending = "GET /api/approvals/pending";

    private static readonly string Requester = Tokens.Create("ci", ["requester"], []);
    private static readonly string Ann = Tokens.Create("ann", ["approver"], []);
    private static readonly string Operator = Tokens.Create("olivia", ["operator"], []);

    [Fact]
    public async Task Status_separates_the_requests_to_vote_on_from_own_requests()
    {
        var bea = Tokens.Create("bea", ["approver", "requester"], []);
        await RunAsync(Requester, "request", "--title", "Theirs", "--approver", "user:bea");
        await CreateAsync(bea, "Created");
        var key = await RunAsync(Operator, "key", "create", "deploy", "--role", "requester", "-o", "json");
        await CreateAsync((string)JsonNode.Parse(key.Output)!["key"]!, "Started", "--initiator", "user:bea");
        await RunAsync(Ann, "approve", await CreateAsync(bea, "Done"));

        (await RunAsync(bea, "status")).Output.ShouldMatch(
            @"^Waiting for your vote\nID .*\n.* Theirs .*\n\nYour pending requests\nID .*\n.* Created .*\n.* Started .*\n\n"
            + @"Your latest decided requests\nID .*\n.* Done +approved .*\n$");
        var json = JsonNode.Parse((await RunAsync(bea, "status", "-o", "json")).Output)!.AsObject();
        json.Select(list => (list.Key, list.Value!["items"]!.AsArray().Count)).ShouldBe([("waiting", 1), ("pending", 2), ("decided", 1)]);
        (await RunAsync(Requester, "status")).Output.ShouldStartWith("Waiting for your vote\nNone.\n");
    }

    [Fact]
    public async Task List_shows_warnings_deadlines_and_requesters_without_changing_its_JSON()
    {
        await CreateAsync(Requester, "Risky", "--workflow", "marks", "--context", """{"sql":"DROP TABLE orders;"}""");
        await CreateAsync(Requester, "Plain", "--workflow", "marks");

        var run = await RunAsync(Ann, "list", "--workflow", "marks");

        run.Output.ShouldMatch(@"DEADLINE +REQUESTER\n\w{8} +! Risky .* in \d.* user:ci\n\w{8} +Plain ");
        run.Error.ShouldContain("marked ! has warnings");
        var json = JsonNode.Parse((await RunAsync(Ann, "list", "-o", "json")).Output)!.AsObject();
        json.Select(member => member.Key).ShouldBe(["items", "nextCursor", "unreadable"]);
    }

    [Fact]
    public async Task Warning_of_an_earlier_page_is_kept()
    {
        var paged = new FakeService()
            .On(Pending, $$"""{"items":[{{FakeService.Approval()}}],"warnings":{"{{FakeService.Id}}":"Drops a table"},"nextCursor":"b"}""")
            .On(Pending, """{"items":[],"warnings":{},"nextCursor":null}""");
        (await Run.Async(paged, "list")).Output.ShouldContain("! Deploy 4711");
    }

    [Fact]
    public async Task Lists_are_filtered_by_policy()
    {
        using var folder = new ScratchFolder();
        var file = folder.Write("refunds.json", """{"requesters":["user:shop"],"approvers":["user:ann"]}""");
        await RunAsync(Operator, "policy", "apply", file);
        await RunAsync(Tokens.Create("shop", ["requester"], []), "request", "--title", "Refund", "--policy", "refunds");
        await CreateAsync(Requester, "Other");
        await RunAsync(Ann, "approve", await CreateAsync(Requester, "Decided"));

        (await RunAsync(Ann, "list", "--policy", "refunds")).Output.ShouldMatch(@"^ID .*\n.* Refund .*\n$");
        (await RunAsync(Ann, "history", "--policy", "refunds")).Error.ShouldBe("No requests found for policy refunds.\n");
    }

    [Fact]
    public async Task Errors_name_the_cause_and_one_remedy()
    {
        (await Run.Async(service, "bad", ["status"])).Error.ShouldStartWith("unauthenticated: The token is not valid");
        (await Run.Async(service, Ann, ["comment", FakeService.Id, "hello"])).Error.ShouldContain("with --body");
        var run = await Run.Async(service, Requester, ["request", "--title", "Deploy", "--policy", "nope"]);
        run.Error.ShouldContain("Policy nope does not exist");
        run.Error.ShouldNotMatch("Check the name|Choose a policy with");
    }

    [Theory]
    [InlineData("request --title T --approver ops", "--approver 'ops' must be user:NAME")]
    [InlineData("request --title T --min 0", "--min must ")]
    [InlineData("request --title T --link x", "--link must ")]
    [InlineData("request --title T --notify x", "--notify 'x' must ")]
    [InlineData("request --title T --channel pigeon", "--channel 'pigeon' must ")]
    [InlineData("request --title T --initiator ann", "--initiator must ")]
    [InlineData("history --requester ann", "--requester must ")]
    [InlineData("key create a@b --role requester", "NAME must ")]
    [InlineData("key create bot --role requester --owner user:ann --calls-per-hour -1", "--calls-per-hour must ")]
    [InlineData("freeze start --reason Incident --policy nope", "--policy: The policy 'nope' does not exist.")]
    public async Task Refused_field_is_named_by_its_option(string line, string start)
    {
        var token = Tokens.Create("olga", ["operator", "requester"], []);

        var run = await Run.Async(service, token, line.Split(' '));

        run.Exit.ShouldBe(1);
        run.Error.ShouldStartWith($"invalid-request: {start}", Case.Sensitive);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Narrow_terminal_keeps_titles()
    {
        var id = await CreateAsync(Requester, "Deploy the billing service to production in Europe", "--workflow", "narrow");
        var commands = $"stty cols 80 rows 24; approvals cancel {id} >/dev/null; approvals history";
        var run = await Shell.RunAsync(
            $"script -qec '{commands}' /dev/null",
            ("TERM", "dumb"), ("APPROVALS_URL", service.Url), ("APPROVALS_TOKEN", Requester));
        run.Output.ShouldContain("Deploy the billing servic");
    }

    [Fact]
    public async Task Comment_comes_from_an_option_or_standard_input()
    {
        var id = await CreateAsync(Requester, "Discussed");
        (await RunAsync(Ann, "comment", id[^8..], "-b", "Why?")).Error.ShouldBe($"Added a comment to {service.Url}/approvals/{id}\n");

        var run = await Run.Async(service, Requester, ["comment", id, "-F", "-", "-o", "json"], "A hotfix.\n");

        JsonNode.Parse(run.Output)!["comments"]!.AsArray().Select(comment => (string?)comment!["text"]).ShouldBe(["Why?", "A hotfix."]);
    }

    [Theory]
    [InlineData("comment", FakeService.Id)]
    [InlineData("comment", FakeService.Id, "-b", "One", "-F", "-")]
    [InlineData("list", "--policy", "")]
    [InlineData("show", FakeService.Id, "--web", "-o", "json")]
    public async Task Invalid_arguments_send_nothing(params string[] args)
    {
        var unused = new FakeService();
        (await Run.Async(unused, args)).Exit.ShouldBe(2);
        unused.Calls.ShouldBeEmpty();
    }

    [Theory]
    [InlineData($"test http://service/approvals/{FakeService.Id} =", 0)]
    [InlineData("false", 1)]
    [InlineData("no-such-browser", 1)]
    public async Task Page_is_printed_and_passed_to_the_browser(string browser, int exit)
    {
        Dictionary<string, string> environment = new(StringComparer.Ordinal) { ["APPROVALS_URL"] = "http://service" };
        environment["BROWSER"] = browser;
        var run = await Run.WithEnvironmentAsync(new FakeService(), environment, "show", FakeService.Id, "--web");
        run.Exit.ShouldBe(exit, run.Error);
        run.Error.ShouldContain($"http://service/approvals/{FakeService.Id}");
    }

    [Theory]
    [InlineData("approve", "--comment", 0, "The request was approved by ann.\nComment from ann: One[U+000A]two\nRunning the command.")]
    [InlineData("reject", "--reason", 10, "The request was rejected by ann.\nReason from ann: One[U+000A]two\nThe command did not run.")]
    public async Task Run_logs_who_decided_and_what_they_wrote(string vote, string option, int exit, string log)
    {
        using var error = new StringWriter();
        var running = new CommandLine(TextWriter.Null, error, _ => null, () => new SocketsHttpHandler())
            .RunAsync(["run", "--url", service.Url, "--token", Requester, "--approver", "user:ann", "--workflow", vote, "--", "true"]);
        JsonArray items = [];
        await Eventually.Async(
            async () =>
            {
                items = JsonNode.Parse((await RunAsync(Ann, "list", "--workflow", vote, "-o", "json")).Output)!["items"]!.AsArray();
                return items.Count > 0;
            },
            TimeSpan.FromSeconds(60), "the run created no request");

        await RunAsync(Ann, vote, (string)items[0]!["id"]!, option, "One\ntwo");

        (await running).ShouldBe(exit, error.ToString());
        error.ToString().ShouldContain(log);
    }

    private async Task<string> CreateAsync(string token, string title, params string[] options)
    {
        var run = await RunAsync(token, ["request", "--title", title, "--approver", "user:ann", "-o", "json", .. options]);
        return (string)JsonNode.Parse(run.Output)!["id"]!;
    }

    private async Task<Run> RunAsync(string token, params string[] args)
    {
        var run = await Run.Async(service, token, args);
        run.Exit.ShouldBe(0, run.Error);
        return run;
    }
}
