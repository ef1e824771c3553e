using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Commands;

public sealed class RequestTests : IDisposable
{
    private const string Create = "POST /api/approvals";
    private const string Decision = $"GET /api/approvals/{FakeService.Id}/decision";
    private const string Cancel = $"POST /api/approvals/{FakeService.Id}/cancel";

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("approvals-cli-");

    public void Dispose() => folder.Delete(recursive: true);

    [Fact]
    public async Task Request_sends_what_its_options_say()
    {
        var service = new FakeService().On(Create, FakeService.Approval(), HttpStatusCode.Created);
        var run = await Run.Async(
            service,
            "request", "--title", "Deploy", "--description", "*Now*", "--approver", "user:ann", "--approver", "group:ops", "--min", "2", "--timeout", "30m", "--on-timeout", "approve",
            "--context", """{"build":1.50}""", "--workflow", "release", "--job", "gate", "--tag", "team=payments", "--tag", "url=a=b", "--priority", "high", "--notify", "bob@example.com", "--channel", "email");
        run.Exit.ShouldBe(0, run.Error);
        var call = service.Calls.ShouldHaveSingleItem();
        call.Authorization.ShouldBe("Bearer secret");
        JsonNode.DeepEquals(JsonNode.Parse(call.Body), JsonNode.Parse("""
            {"title":"Deploy","description":"*Now*","context":{"build":1.50},"workflowId":"release","jobId":"gate","tags":{"team":"payments","url":"a=b"},
             "approvers":["user:ann","group:ops"],"requireMinApprovers":2,"timeoutMs":1800000,"timeoutAction":"approve","priority":"high",
             "notifyUsers":["bob@example.com"],"notifyChannels":["email"]}
            """)).ShouldBeTrue(call.Body);
        run.Output.ShouldContain($"http://service/approvals/{FakeService.Id}");
    }

    [Theory]
    [InlineData("""{"build":1}""", "")]
    [InlineData("@FILE", "")]
    [InlineData("@-", """{"build":1}""")]
    public async Task Context_comes_from_the_argument_a_file_or_standard_input(string context, string input)
    {
        var service = new FakeService().On(Create, FakeService.Approval());
        var run = await Run.Async(service, input, CancellationToken.None, "request", "--title", "Deploy", "--context", context.Replace("FILE", File("""{"build":1}"""), StringComparison.Ordinal));
        run.Exit.ShouldBe(0, run.Error);
        service.Calls.ShouldHaveSingleItem().Body.ShouldContain("\"context\":{\"build\":1}");
    }

    [Theory]
    [InlineData("utf-8", true, true)]
    [InlineData("utf-8", false, true)]
    [InlineData("utf-16", true, true)]
    [InlineData("utf-16BE", true, true)]
    [InlineData("utf-16", false, false)]
    [InlineData("latin1", false, false)]
    public async Task File_is_UTF_8_or_has_a_byte_order_mark_in_every_command_that_reads_one(string name, bool isMarked, bool isRead)
    {
        var (file, encoding) = (Path.Combine(folder.FullName, name + ".json"), Encoding.GetEncoding(name));
        await System.IO.File.WriteAllBytesAsync(file, [.. isMarked ? encoding.GetPreamble() : [], .. encoding.GetBytes("""{"title":"Müller löschen"}""")]);
        string[][] commands =
        [
            ["request", "--title", "Deploy", "--context", "@" + file], ["request", "--file", file], ["workflow", "run", file], ["receipt", "verify", file],
            ["receipt", "verify", File("{}"), "--jwks", file], ["template", "preview", "approval-requested", "--source", file],
        ];
        foreach (var command in commands)
        {
            // Without these answers the tool would try again for seconds.
            var service = new FakeService().On(Create, FakeService.Approval()).On("POST /api/templates/preview", """{"template":"approval-requested","channel":"email","parts":{"subject":"Deploy"}}""")
                .On("GET /.well-known/jwks.json", """{"keys":[]}""");
            var run = await Run.Async(service, command);
            if (!isRead)
                (run.Exit, run.Error).ShouldBe((2, $"{file} is not valid UTF-8 text. Save it as UTF-8 and try again.\n"), string.Join(' ', command));
            else
                run.Error.ShouldNotContain("UTF-8");
            if (isRead && command[0] == "request")
                Regex.Unescape(service.Calls.ShouldHaveSingleItem().Body).ShouldContain("Müller löschen");
        }
    }

    [Fact]
    public async Task File_that_is_too_large_is_refused_before_it_is_read()
    {
        const string Remedy = "Split the change into smaller requests, or send a summary and use --link for the full content. "
            + "For a Terraform plan, use --terraform-plan, which sends only the changes.";
        var file = Path.Combine(folder.FullName, "plan.json");
        await using (var sparse = System.IO.File.Create(file))
            sparse.SetLength(150_000_000);
        var service = new FakeService();
        (await Run.Async(service, "request", "--title", "Deploy", "--context", "@" + file))
            .ShouldBe(new Run(2, "", $"{file} is too large: the limit is 1,048,576 bytes, and the input is 150,000,000 bytes. {Remedy}\n"));
        (await Run.Async(service, "request", "--title", "Deploy", "--context", "@/dev/zero")).Error.ShouldBe($"/dev/zero is too large: the limit is 1,048,576 bytes, and the input is larger. {Remedy}\n");
        service.Calls.ShouldBeEmpty();
    }

    [Fact]
    public async Task Options_replace_the_fields_of_a_file()
    {
        var service = new FakeService().On(Create, FakeService.Approval());
        var run = await Run.Async(service, "request", "--file", File("""{"title":"From the file","timeoutMs":null,"stages":[{"name":"a","rules":[{"from":["group:ops"],"min":1.0}]}],}"""), "--title", "Mine");
        run.Exit.ShouldBe(0, run.Error);
        service.Calls.ShouldHaveSingleItem().Body.ShouldBe("""{"title":"Mine","stages":[{"name":"a","rules":[{"from":["group:ops"],"min":1}]}],"timeoutMs":null}""");
    }

    [Theory]
    [InlineData("'aprovers' is an unknown field", "--file", """{"title":"Deploy","aprovers":["user:ann"]}""")]
    [InlineData("title", "--file", """{"description":"No title"}""")]
    [InlineData("--context must be a JSON object", "--context", "[1]", "--title", "Deploy")]
    [InlineData("--context is not valid JSON", "--context", "{build:1}", "--title", "Deploy")]
    [InlineData("'30' is missing a unit. Use 30s, 30m or 30h.", "--timeout", "30", "--title", "Deploy")]
    [InlineData("'soon' is not a valid duration", "--wait-for", "soon", "--title", "Deploy")]
    [InlineData("--title", "--min", "2")]
    [InlineData("--cancel-on-exit requires --wait", "--title", "Deploy", "--cancel-on-exit")]
    [InlineData("'team' must be in the format NAME=VALUE", "--tag", "team", "--title", "Deploy")]
    public async Task What_makes_no_request_is_said_before_anything_is_sent(string message, params string[] options)
    {
        var service = new FakeService().On(Create, FakeService.Approval());
        var run = await Run.Async(service, ["request", .. options.Select(option => option.StartsWith("{\"", StringComparison.Ordinal) ? File(option) : option)]);
        run.Exit.ShouldBe(2);
        run.Error.ShouldContain(message);
        run.Error.TrimEnd('\n').ShouldNotContain("\n");
        run.Output.ShouldBeEmpty();
        service.Calls.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("approved", "votes", 0)]
    [InlineData("approved", "timeout", 0)]
    [InlineData("rejected", "votes", 10)]
    [InlineData("rejected", "unreachable", 10)]
    [InlineData("rejected", "timeout", 11)]
    [InlineData("cancelled", "cancel", 12)]
    public async Task Exit_code_tells_the_decision(string status, string cause, int code)
    {
        var decided = FakeService.Approval(status, cause);
        var service = new FakeService().On(Create, FakeService.Approval()).On($"GET /api/approvals/{FakeService.Id}", FakeService.Approval()).On(Decision, "", HttpStatusCode.NoContent).On(Decision, decided);
        (await Run.Async(service, "request", "--title", "Deploy", "--wait")).Exit.ShouldBe(code);
        var run = await Run.Async(service, "wait", FakeService.Id, "-o", "json");
        (run.Exit, run.Output).ShouldBe((code, decided + "\n"));
    }

    [Fact]
    public async Task Wait_goes_on_while_a_balancer_leads_to_a_page_about_maintenance_and_says_so()
    {
        var service = new FakeService().On(Create, FakeService.Approval())
            .On(Decision, $"https://status.example.com/api/approvals/{FakeService.Id}/decision", HttpStatusCode.Found).On(Decision, FakeService.Approval("approved"));
        var run = await Run.Async(service, "request", "--title", "Deploy", "--wait");
        run.Exit.ShouldBe(0, run.Error);
        run.Error.ShouldContain($"Waiting for the server: The response has status 302 to https://status.example.com/api/approvals/{FakeService.Id}/decision.");
        run.Error.ShouldContain("Reconnected to the server.");
    }

    [Fact]
    public async Task Request_is_not_repeated_where_a_balancer_leads_from_http_to_https()
    {
        var service = new FakeService().On(Create, "https://service/api/approvals", HttpStatusCode.Found);
        (await Run.Async(service, "request", "--title", "Deploy", "--wait", "--idempotency-key", "build-4711"))
            .ShouldBe(new Run(1, "", "http-302: The server redirected to https://service/. Use that URL instead.\n"));
    }

    [Fact]
    public async Task Link_to_the_page_is_there_while_it_waits_and_standard_output_holds_only_the_decision()
    {
        var service = new FakeService().On(Create, FakeService.Approval()).On(Decision, FakeService.Approval("approved"));
        var run = await Run.Async(service, "request", "--title", "Deploy", "--wait", "-o", "json");
        run.Error.ShouldContain($"Waiting for group:ops until 2026-01-31 10:00:00Z: http://service/approvals/{FakeService.Id}");
        JsonNode.Parse(run.Output)!["status"]!.GetValue<string>().ShouldBe("approved");
    }

    [Fact]
    public async Task A_request_that_waits_names_its_idempotency_key_unless_it_was_given()
    {
        var service = new FakeService().On(Create, FakeService.Approval("approved"));
        var run = await Run.Async(service, "request", "--title", "Deploy", "--wait");
        run.Error.ShouldContain("--idempotency-key " + service.Calls[0].IdempotencyKey);
        run = await Run.Async(service, "request", "--title", "Deploy", "--wait", "--idempotency-key", "build-4711");
        run.Error.ShouldBeEmpty();
        service.Calls.Last(call => call.Line == Create).IdempotencyKey.ShouldBe("build-4711");
    }

    [Theory]
    [InlineData("request", "--title", "Deploy", "--wait-for", "1ms")]
    [InlineData("wait", FakeService.Id, "--wait-for", "0")]
    public async Task Without_a_decision_in_time_the_exit_code_is_13_and_the_pending_approval_is_printed(params string[] args)
    {
        var service = new FakeService().On(Create, FakeService.Approval()).On($"GET /api/approvals/{FakeService.Id}", FakeService.Approval()).On(Decision, "", HttpStatusCode.NoContent);
        var run = await Run.Async(service, [.. args, "-o", "json"]);
        run.Exit.ShouldBe(13, run.Error);
        run.Output.ShouldBe(FakeService.Approval() + "\n");
        run.Error.ShouldContain($"approvals wait {FakeService.Id}");
    }

    [Fact]
    public async Task Interruption_ends_with_130_and_says_how_to_go_on()
    {
        using var interrupt = new CancellationTokenSource();
        var service = new FakeService().On($"GET /api/approvals/{FakeService.Id}", FakeService.Approval()).On(Decision, "", HttpStatusCode.NoContent);
        var running = Run.Async(service, "", interrupt.Token, "wait", FakeService.Id);
        await Approvals.Testing.Eventually.Async(() => service.Has(Decision));
        await interrupt.CancelAsync();
        var run = await running;
        run.Exit.ShouldBe(130);
        run.Error.ShouldContain($"The request is still pending. To resume waiting, run: approvals wait {FakeService.Id}");
        run.Output.ShouldBeEmpty();
    }

    [Fact]
    public async Task Request_is_withdrawn_when_the_command_is_interrupted()
    {
        using var interrupt = new CancellationTokenSource();
        var service = new FakeService().On(Create, FakeService.Approval()).On(Decision, "", HttpStatusCode.NoContent).On(Cancel, FakeService.Approval("cancelled", "cancel"));
        var running = Run.Async(service, "", interrupt.Token, "request", "--title", "Deploy", "--wait", "--cancel-on-exit");
        await Approvals.Testing.Eventually.Async(() => service.Has(Decision));
        await interrupt.CancelAsync();
        var run = await running;
        run.Exit.ShouldBe(130);
        run.Error.ShouldContain("The request was cancelled.");
        run.Error.ShouldNotContain("--idempotency-key", customMessage: "a repeat would only find the withdrawn request");
        service.Calls[^1].Line.ShouldBe(Cancel);
    }

    [Fact]
    public async Task Request_is_withdrawn_when_the_interruption_comes_before_the_answer()
    {
        using var interrupt = new CancellationTokenSource();
        var service = new FakeService().On(Create, FakeService.Approval()).On(Decision, "", HttpStatusCode.NoContent).On(Cancel, FakeService.Approval("cancelled", "cancel"));
        service.Before = call => call == Create ? interrupt.CancelAsync() : Task.CompletedTask;
        var run = await Run.Async(service, "", interrupt.Token, "request", "--title", "Deploy", "--wait", "--cancel-on-exit");
        run.Exit.ShouldBe(130);
        service.Calls[^1].Line.ShouldBe(Cancel);
    }

    [Fact]
    public async Task Interruption_counts_more_than_an_approval_that_was_there_at_once()
    {
        using var interrupt = new CancellationTokenSource();
        var service = new FakeService().On(Create, FakeService.Approval("approved"));
        service.Before = _ => interrupt.CancelAsync();
        (await Run.Async(service, "", interrupt.Token, "request", "--title", "Deploy", "--wait", "--cancel-on-exit")).Exit.ShouldBe(130);
    }

    [Fact]
    public async Task Run_after_one_that_withdrew_its_request_asks_anew_with_the_same_key()
    {
        using var interrupt = new CancellationTokenSource();
        var service = new FakeService().On(Create, FakeService.Approval()).On(Decision, "", HttpStatusCode.NoContent).On(Cancel, FakeService.Approval("cancelled", "cancel"));
        service.Before = call => call == Decision ? interrupt.CancelAsync() : Task.CompletedTask;
        string[] command = ["request", "--title", "Deploy", "--wait", "--cancel-on-exit", "--idempotency-key", "build-4711"];
        await Run.Async(service, "", interrupt.Token, command);
        service.Calls[^1].Line.ShouldBe(Cancel);

        var withdrawn = JsonNode.Parse(FakeService.Approval("cancelled", "cancel"))!;
        withdrawn["decision"]!["reasonCode"] = "withdrawn";
        service = new FakeService().On(Create, withdrawn.ToJsonString()).On(Create, FakeService.Approval("approved"));
        (await Run.Async(service, command)).Exit.ShouldBe(0);
        service.Calls.Where(call => call.Line == Create).Select(call => call.IdempotencyKey).ShouldBe(["build-4711", "build-4711+"]);
        (await Run.Async(new FakeService().On(Create, FakeService.Approval("cancelled", "cancel")), command)).Exit.ShouldBe(12, "a person withdrew it");
    }

    [Theory]
    [InlineData("cancelled", "cancel", 13)]
    [InlineData("approved", "votes", 0)]
    [InlineData("rejected", "votes", 10)]
    public async Task Request_is_withdrawn_when_the_wait_is_over_unless_it_was_decided_at_that_moment(string status, string cause, int code)
    {
        var service = new FakeService().On(Create, FakeService.Approval()).On(Decision, "", HttpStatusCode.NoContent);
        if (status == "cancelled")
            service.On(Cancel, FakeService.Approval(status, cause));
        else
            service.Refuse(Cancel, HttpStatusCode.Conflict, "already-decided", "It is decided.").On($"GET /api/approvals/{FakeService.Id}", FakeService.Approval(status, cause));
        var run = await Run.Async(service, "request", "--title", "Deploy", "--wait-for", "1ms", "--cancel-on-exit", "-o", "json");
        (run.Exit, run.Output).ShouldBe((code, FakeService.Approval(status, cause) + "\n"));
    }

    [Fact]
    public async Task Request_that_cannot_be_withdrawn_is_named()
    {
        var service = new FakeService().On(Create, FakeService.Approval()).Refuse(Decision, HttpStatusCode.Unauthorized, "unauthenticated", "The key is revoked.")
            .Refuse(Cancel, HttpStatusCode.Unauthorized, "unauthenticated", "The key is revoked.");
        var run = await Run.Async(service, "request", "--title", "Deploy", "--wait", "--cancel-on-exit");
        run.Exit.ShouldBe(1);
        run.Error.ShouldContain($"approvals cancel {FakeService.Id}");
    }

    [Fact]
    public async Task Interruption_does_not_wait_for_the_end_of_standard_input()
    {
        using var interrupt = new CancellationTokenSource();
        using var input = new OpenInput();
        var running = Task.Run(() => new CommandLine(TextWriter.Null, TextWriter.Null, _ => null, () => new FakeService(), input).RunAsync(["request", "--title", "Deploy", "--context", "@-"], interrupt.Token));
        await input.Reading.WaitAsync(TimeSpan.FromSeconds(60));
        await interrupt.CancelAsync();
        (await running.WaitAsync(TimeSpan.FromSeconds(60))).ShouldBe(130);
    }

    /// <summary>A pipe into which nobody writes. It blocks its reader, as the console does.</summary>
    private sealed class OpenInput : TextReader
    {
        private readonly TaskCompletionSource end = new();
        private readonly TaskCompletionSource reading = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task Reading => reading.Task;

        public override string ReadToEnd()
        {
            reading.TrySetResult();
            end.Task.Wait();
            return "";
        }

        public override Task<string> ReadToEndAsync(CancellationToken cancellationToken) => Task.FromResult(ReadToEnd());

        protected override void Dispose(bool disposing)
        {
            end.TrySetResult();
            base.Dispose(disposing);
        }
    }

    private string File(string text)
    {
        var path = Path.Combine(folder.FullName, Guid.NewGuid().ToString("N"));
        System.IO.File.WriteAllText(path, text);
        return path;
    }
}
