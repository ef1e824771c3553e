using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Commands;

public sealed class VoteTests
{
    private const string Path = $"/api/approvals/{FakeService.Id}";
    private const string Inputs = """[{"name":"ticket","type":"string"},{"name":"percent","type":"number"},{"name":"night","type":"boolean"}]""";

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"allowance":{"uses":10,"forMs":3600000}}""", "--allow", "10", "--allow-for", "1h")]
    [InlineData("""{"comment":"Looks good."}""", "--comment", "Looks good.")]
    [InlineData("""{"comment":"Looks good."}""", "--reason", "Looks good.")]
    [InlineData("""{"comment":"Tested.\n\nLooks good.","revision":3}""", "--comment", "Looks good.", "--reason", "Tested.", "--revision", "3")]
    public async Task Approve_sends_reason_and_comment_as_the_comment(string body, params string[] options)
    {
        var service = new FakeService()
            .On($"GET {Path}", FakeService.Approval()).On($"POST {Path}/approve", FakeService.Approval("approved"));
        var run = await Run.Async(service, ["approve", FakeService.Id, .. options]);
        run.Exit.ShouldBe(0, run.Error);
        service.Calls.Select(call => call.Body).ShouldBe(["", "", body]);
    }

    [Fact]
    public async Task Warning_about_a_later_stage_is_shown()
    {
        const string Stage = """{"name":null,"rules":[{"from":["group:ops"],"min":1}]}""";
        const string Members = $"\"votes\":[],\"stages\":[{Stage},{Stage}]";
        var approval = FakeService.Approval().Replace("\"votes\":[]", Members, StringComparison.Ordinal);
        var service = new FakeService().On($"GET {Path}", approval).On($"POST {Path}/approve", approval);
        service.On($"GET {Path}/vote-warning", """{"warning":"A later stage needs you."}""");

        var run = await Run.Async(service, "approve", FakeService.Id);

        run.Error.ShouldBe("Warning: A later stage needs you.\n");
        service.Calls.Select(call => call.Line).ShouldBe([$"GET {Path}", $"GET {Path}/vote-warning", $"POST {Path}/approve"]);
    }

    [Fact]
    public async Task Context_that_contradicts_a_claim_is_reported_before_an_approval()
    {
        const string Members = """ "workload":{"issuer":"https://ci.example.com","claims":{"ref":"feature"}},"votes":[] """;
        var approval = FakeService.Approval().Replace("\"votes\":[]", Members, StringComparison.Ordinal);
        var service = new FakeService().On($"GET {Path}", approval).On($"POST {Path}/approve", approval);
        service.On($"GET {Path}/vote-warning", """{"warning":null,"claimWarnings":["Ref differs from the verified value."]}""");

        var run = await Run.Async(service, "approve", FakeService.Id);

        run.Error.ShouldBe("Warning: Ref differs from the verified value.\n");
    }

    [Fact]
    public async Task Unchecked_rejection_rule_is_shown_with_the_request_and_before_an_approval()
    {
        const string Warning = "Rejection rule not checked: Tests must pass.";
        const string Member = "\"unchecked\":[\"Tests must pass.\"]";
        var approval = FakeService.Approval().Replace("\"votes\":[]", "\"votes\":[]," + Member, StringComparison.Ordinal);
        var service = new FakeService()
            .On($"GET {Path}", approval)
            .On("POST /api/approvals", approval)
            .On("POST /api/approvals/preview", $$"""{"status":"pending","stages":[],{{Member}}}""")
            .On($"GET {Path}/decision", FakeService.Approval("rejected"))
            .Refuse($"POST {Path}/approve", System.Net.HttpStatusCode.Forbidden, "not-an-approver", "No.");

        (await Run.Async(service, "show", FakeService.Id)).Output.ShouldContain(Warning);
        (await Run.Async(service, "request", "--title", "Deploy")).Output.ShouldContain(Warning);
        (await Run.Async(service, "request", "--title", "Deploy", "--dry-run")).Output.ShouldContain(Warning);
        (await Run.Async(service, "request", "--title", "Deploy", "--wait")).Error.ShouldMatch($"^Waiting for .*\n.*\n{Warning}\n");
        (await Run.Async(service, "approve", FakeService.Id)).Error.ShouldStartWith(Warning + "\n");
        service.Calls[^1].Line.ShouldBe($"POST {Path}/approve");
    }

    [Theory]
    [InlineData("""{"reason":"Tests are red."}""", "--reason", "Tests are red.")]
    [InlineData("""{"reason":"Tests are red."}""", "--comment", "Tests are red.")]
    [InlineData("""{"reason":"Tests are red.","comment":"See build 7."}""", "--comment", "See build 7.", "--reason", "Tests are red.")]
    public async Task Reject_takes_the_comment_for_a_reason_that_is_absent(string body, params string[] options)
    {
        var service = new FakeService().On($"POST {Path}/reject", FakeService.Approval("rejected"));
        var run = await Run.Async(service, ["reject", FakeService.Id, .. options]);
        run.Exit.ShouldBe(0, run.Error);
        service.Calls.ShouldHaveSingleItem().Body.ShouldBe(body);
    }

    [Fact]
    public async Task Pending_request_shows_what_a_vote_may_allow()
    {
        var offered = FakeService.Approval().Replace("\"votes\":[]", """ "votes":[],"allowance":{"sameAs":["/build"],"uses":20,"forMs":7200000,"used":0,"until":null}""", StringComparison.Ordinal);
        var run = await Run.Async(new FakeService().On($"GET {Path}", offered), "show", FakeService.Id);
        string.Join(' ', run.Output.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))
            .ShouldContain("Can pre-approve up to 20 more for 2h, with the same requester, workflow, server, sandbox setting and /build. Any other field can vary");
    }

    [Fact]
    public async Task Allowances_are_listed_and_ended()
    {
        var service = new FakeService()
            .On("GET /api/allowances", $$"""
                {"items":[{"approvalId":"{{FakeService.Id}}","by":["user:ann"],"requester":"service:agent","workflowId":null,"sameAs":["/tool"],"uses":10,"used":4,"until":"2090-01-31T09:30:00.000Z"}]}
                """)
            .On($"DELETE {Path}/allowance", FakeService.Approval("approved"));
        var run = await Run.Async(service, "allowances");
        run.Exit.ShouldBe(0, run.Error);
        run.Output.ShouldContain("6 of 10");
        run.Output.ShouldContain("other fields can vary");
        (await Run.Async(service, "allowances", "--end", $"https://approvals.example.com/approvals/{FakeService.Id}")).Exit.ShouldBe(0);
        service.Calls[^1].Line.ShouldBe($"DELETE {Path}/allowance");
        (await Run.Async(service, "approve", FakeService.Id, "--allow", "10")).ShouldBe(new Run(2, "", "--allow and --allow-for must be used together.\n"));
    }

    [Fact]
    public async Task Reject_needs_a_reason_where_nobody_can_be_asked()
    {
        var service = new FakeService();
        (await Run.Async(service, "reject", FakeService.Id)).ShouldBe(new Run(2, "", "A reason is required to reject a request. Pass it with --reason.\n"));
        service.Calls.ShouldBeEmpty();
    }

    [Fact]
    public async Task Inputs_have_the_types_that_the_request_asks_for()
    {
        var service = new FakeService().On($"GET {Path}", FakeService.Approval(inputs: Inputs)).On($"POST {Path}/approve", FakeService.Approval("approved"));
        var run = await Run.Async(service, "approve", FakeService.Id, "--input", "ticket=007", "--input", "percent=12.50", "--input", "night=true");
        run.Exit.ShouldBe(0, run.Error);
        service.Calls[^1].Body.ShouldBe("""{"inputs":{"ticket":"007","percent":12.50,"night":true}}""");
    }

    [Theory]
    [InlineData("tickets=1", "The request has no input named 'tickets'. Available inputs: ticket, percent, night.")]
    [InlineData("percent=much", "'percent' must be a number, such as 12.5.")]
    [InlineData("night=1", "'night' must be true or false.")]
    public async Task Inputs_that_do_not_fit_are_not_sent(string input, string message)
    {
        var service = new FakeService().On($"GET {Path}", FakeService.Approval(inputs: Inputs));
        (await Run.Async(service, "approve", FakeService.Id, "--input", input)).ShouldBe(new Run(2, "", message + "\n"));
    }

    [Fact]
    public async Task Delegate_names_a_person_or_revokes()
    {
        var service = new FakeService().On($"POST {Path}/delegate", FakeService.Approval()).On($"DELETE {Path}/delegate", FakeService.Approval());
        (await Run.Async(service, "delegate", FakeService.Id, "--to", "user:bob", "--reason", "I am away.")).Exit.ShouldBe(0);
        service.Calls[0].Body.ShouldBe("""{"to":"user:bob","reason":"I am away."}""");
        (await Run.Async(service, "delegate", FakeService.Id, "--revoke")).Exit.ShouldBe(0);
        foreach (var wrong in (string[][])[["delegate", FakeService.Id], ["delegate", FakeService.Id, "--revoke", "--to", "user:bob"]])
            (await Run.Async(service, wrong)).Error.ShouldStartWith("Specify either --to or --revoke.");
        service.Calls.Count.ShouldBe(2);
    }

    [Fact]
    public async Task Cancel_sends_its_reason()
    {
        var service = new FakeService().On($"POST {Path}/cancel", FakeService.Approval("cancelled", "cancel"));
        (await Run.Async(service, "cancel", FakeService.Id, "--reason", "Not needed.")).Exit.ShouldBe(0);
        service.Calls.ShouldHaveSingleItem().Body.ShouldBe("""{"reason":"Not needed."}""");
    }
}
