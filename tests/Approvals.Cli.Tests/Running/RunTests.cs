using System.Net;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Approvals.Cli.Output;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Running;

/// <summary><c>approvals run</c> with real commands and a scripted server.</summary>
public sealed class RunTests : IDisposable
{
    private const string Create = "POST /api/approvals";
    private const string Decision = $"GET /api/approvals/{FakeService.Id}/decision";
    private const string Start = $"{Create}/{FakeService.Id}/start";
    private const string Redeem = $"{Create}/{FakeService.Id}/redeem";
    private const string Report = $"{Create}/{FakeService.Id}/result";
    private const string Cancel = $"{Create}/{FakeService.Id}/cancel";
    private const string Plan = """{"format_version":"1.2","resource_changes":[]}""";

    private readonly FakeService service = new();
    private readonly ScratchFolder folder = new();
    private Func<string, Task> before = _ => Task.CompletedTask;
    private HttpStatusCode creation = HttpStatusCode.Created;
    private string decision = "approved";

    public RunTests() => service.Before = async call =>
    {
        await before(call);
        if (call != Create)
            return;
        service.On(Create, Approval("pending"), creation).On(Decision, Approval(decision)).On(Cancel, Approval("cancelled"));
        service.On(Start, Approval(decision)).On(Report, Approval(decision));
    };

    private JsonNode Request => JsonNode.Parse(service.Calls[0].Body)!;

    private JsonNode? Result => service.Calls.LastOrDefault(call => call.Line == Report) is { } call ? JsonNode.Parse(call.Body) : null;

    private string Marker => folder.PathOf("marker");

    public void Dispose()
    {
        service.Dispose();
        folder.Dispose();
    }

    [Fact]
    public async Task Command_gets_exactly_the_arguments_that_approvers_see()
    {
        string[] arguments =
        [
            "two words", "", "\"quoted\"", "it's", "@" + folder.Write("list", "--bad"), "--help", "-h", "-o", "json", "--",
            "--json", "create", "--title=x", "--url", "[suggest]", "$HOME", "*", "a\\", "line\nbreak", "ü😀",
        ];
        string[] command = ["sh", "-c", """printf '%s\0' "$@" > "$0" """, Marker, .. arguments];

        var run = await Run.Async(service, ["run", "--approver", "group:ops", "--context", """{"build":7}""", "--", .. command]);

        (run.Exit, run.Output).ShouldBe((0, ""), run.Error);
        (await File.ReadAllTextAsync(Marker)).Split('\0')[..^1].ShouldBe(arguments);
        var context = Request["context"]!.AsObject();
        context["command"]!.AsArray().Select(word => (string?)word).ShouldBe(command);
        context.Select(member => member.Key).ShouldBe(["build", "command", "workingDirectory", "host", "commandFiles", "checkout"]);
        ((string?)context["workingDirectory"]).ShouldBe(Environment.CurrentDirectory);
        service.Calls.Select(call => call.Line.Split('?')[0]).ShouldBe([Create, Decision, Start, Report]);
    }

    [Theory]
    [InlineData("exit 0", 0, "succeeded")]
    [InlineData("exit 3", 3, "failed")]
    [InlineData("kill -KILL $$", 137, "failed")]
    [InlineData("kill -PIPE $$", 141, "failed")]
    public async Task Exit_code_of_the_command_is_returned_and_reported(string script, int code, string outcome)
    {
        (await Run.Async(service, "run", "--", "sh", "-c", script)).Exit.ShouldBe(code);
        ((string?)Result!["outcome"], (int?)Result["exitCode"], (string?)Result["message"]).ShouldBe((outcome, code, null));
        ((string?)Request["title"]).ShouldBe($"sh -c '{script}'");
    }

    [Theory]
    [InlineData("run", "A command is required")]
    [InlineData("run --", "A command is required")]
    [InlineData("run true", "Write the command after '--'")]
    [InlineData("run true -- true", "Unexpected argument 'true'")]
    [InlineData("run --titel x -- true", "Did you mean '--title'?")]
    [InlineData("run --title -- true", "--title")]
    [InlineData("run -- no-such-program", "was not found on the PATH")]
    [InlineData("run -- true a\uFFFD", "not valid UTF-8")]
    [InlineData("run --pin - -- true", "requires a regular file")]
    [InlineData("run --no-pin *.md -- true", "not a pattern")]
    [InlineData("run --pin /usr -- true", "A directory cannot be pinned")]
    [InlineData("run --pin /dev/zero -- true", "requires a regular file")]
    [InlineData("run --pin no-such-file -- true", "cannot read 'no-such-file'")]
    [InlineData("""run --context {"command":"ls"} -- true""", "'command' is set by")]
    [InlineData("""run --context {"pinnedFiles":[]} -- true""", "'pinnedFiles' is set by")]
    public async Task Mistake_is_reported_before_anyone_is_asked(string line, string message)
    {
        var run = await Run.Async(service, line.Split(' '));
        run.Exit.ShouldBe(2, run.Error);
        run.Error.ShouldContain(message);
        service.Calls.ShouldBeEmpty();
    }

    [Fact]
    public async Task Help_for_a_whole_command_line_creates_no_request()
    {
        var run = await Run.Async(service, "help", "run", "--", "true");
        run.Output.ShouldMatch(@"run \[options\] -- <COMMAND>[\s\S]*--pin[\s\S]*Examples:\s+approvals run [\s\S]*128\+N");
        service.Calls.ShouldBeEmpty();
    }

    [Fact]
    public void Every_option_of_request_is_an_option_of_run()
    {
        var terminal = new Terminal(TextReader.Null, TextWriter.Null, TextWriter.Null, _ => null);
        var commands = CommandLine.Commands(new Session(terminal, _ => null, () => service)).Subcommands;
        var options = commands.ToDictionary(one => one.Name, one => one.Options.Select(option => option.Name), StringComparer.Ordinal);
        options["request"].ShouldBeSubsetOf(options["run"]);
    }

    [Fact]
    public async Task Request_file_needs_no_title()
    {
        var file = folder.Write("request.json", """{"approvers": ["group:ops"], /* kept */ "context": {"build": 7},}""");
        (await Run.Async(service, "run", "--file", file, "--", "true")).Exit.ShouldBe(0);
        ((string?)Request["title"], (int?)Request["context"]!["build"]).ShouldBe(("true", 7));
    }

    [Theory]
    [InlineData("rejected", null, 10, "Tests are red.")]
    [InlineData("cancelled", null, 12, "was cancelled")]
    [InlineData("approved", "revoked", 14, "was revoked")]
    [InlineData("approved", "expired", 14, "expired")]
    [InlineData("approved", "erased", 14, "was erased")]
    public async Task Command_does_not_run_without_a_valid_approval(string status, string? atStart, int code, string message)
    {
        decision = status;
        if (atStart is not null)
            service.Refuse(Start, HttpStatusCode.Gone, atStart, $"The approval was {atStart}.");
        var run = await TouchAsync();
        (run.Exit, run.Output, File.Exists(Marker)).ShouldBe((code, "", false));
        run.Error.ShouldContain(message);
        Result.ShouldBeNull();
    }

    [Theory]
    [InlineData("--pin", "", "change")]
    [InlineData("--pin", "", "append")]
    [InlineData("--pin", "", "delete")]
    [InlineData("--pin", "", "directory")]
    [InlineData("--pin", "", "link")]
    [InlineData("--context", "@", "append")]
    [InlineData("--context", "text=@", "change")]
    [InlineData("--terraform-plan", "", "append")]
    public async Task File_that_changes_while_the_start_waits_stops_the_command(string option, string prefix, string change)
    {
        Freeze(Start);
        var file = folder.Write("plan", Plan);
        before = call =>
        {
            if (call == Decision && service.Has(Start))
                Change(file, change);
            return Task.CompletedTask;
        };

        var run = await TouchAsync(option, prefix + file);

        (run.Exit, File.Exists(Marker)).ShouldBe((14, false), run.Error);
        run.Error.ShouldContain(file);
        run.Error.ShouldContain("The approval has not been used.");
        service.Calls.Count(call => call.Line == Start).ShouldBe(1);
    }

    [Theory]
    [InlineData(HttpStatusCode.RequestTimeout, "frozen")]
    [InlineData(HttpStatusCode.RequestTimeout, "in-progress")]
    [InlineData(HttpStatusCode.ServiceUnavailable, "unavailable")]
    public async Task Start_that_must_wait_says_why_and_runs_once(HttpStatusCode status, string code)
    {
        service.Refuse(Start, status, code, "Not yet.").Refuse(Start, status, code, "Not yet.");

        var run = await Run.Async(service, "run", "--", "sh", "-c", """echo ran >> "$0" """, Marker);

        (run.Exit, await File.ReadAllTextAsync(Marker)).ShouldBe((0, "ran\n"), run.Error);
        run.Error.Split("Not yet.").Length.ShouldBe(2, run.Error);
        service.Calls.Where(call => call.Line == Start).DistinctBy(call => call.IdempotencyKey).ShouldHaveSingleItem();
    }

    [Fact]
    public async Task Time_limit_also_ends_the_wait_of_the_start()
    {
        before = call =>
        {
            if (call == Create)
                service.On(Create, Approval("approved"));
            return Task.CompletedTask;
        };
        Freeze(Start);
        var run = await TouchAsync("--wait-for", "0s", "--idempotency-key", "build-7");
        (run.Exit, File.Exists(Marker), service.Has(Report)).ShouldBe((13, false, false), run.Error);
        run.Error.ShouldMatch("(?s)Incident.*--idempotency-key build-7");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Redeem_that_meets_a_freeze_waits_and_checks_the_pins_again(bool isChanged)
    {
        var file = folder.Write("plan", Plan);
        Freeze(Redeem, HttpStatusCode.Conflict);
        service.On(Redeem, """{"token":"a.b.c","expiresAt":"2026-01-31T10:00:00.000Z"}""");
        before = call =>
        {
            if (isChanged && call == Decision && service.Has(Redeem))
                Change(file, "change");
            return Task.CompletedTask;
        };

        var run = await TouchAsync("--redeem", "vault", "--pin", file);

        (run.Exit, File.Exists(Marker)).ShouldBe(isChanged ? (14, false) : (0, true), run.Error);
        run.Error.ShouldContain("Incident");
        ((string?)Result!["outcome"]).ShouldBe(isChanged ? "failed" : "succeeded");
    }

    [Fact]
    public async Task Unchanged_files_and_standard_input_let_the_command_run()
    {
        var file = folder.Write("plan", Plan);
        string[] line = ["run", "--pin", file, "--pin", file, "--terraform-plan", file, "--context", "note=@-", "--", "touch", Marker];
        var run = await Run.Async(service, "hello", CancellationToken.None, line);
        (run.Exit, File.Exists(Marker)).ShouldBe((0, true), run.Error);
        var pin = Request["context"]!["pinnedFiles"]!.AsArray().ShouldHaveSingleItem()!;
        var sha256 = Convert.ToHexStringLower(SHA256.HashData(await File.ReadAllBytesAsync(file)));
        ((string?)pin["name"], (string?)pin["sha256"]).ShouldBe((file, sha256));
    }

    [Fact]
    public async Task Large_file_that_changes_after_it_was_verified_stops_the_command()
    {
        var file = folder.Write("image", new string('x', 17 * 1024 * 1024));
        File.SetLastWriteTimeUtc(file, DateTime.UnixEpoch);
        Freeze(Start);
        before = async call =>
        {
            if (call != Decision || !service.Has(Start))
                return;
            await using var stream = File.OpenWrite(file);
            await stream.WriteAsync("y"u8.ToArray());
        };
        ((await TouchAsync("--pin", file)).Exit, File.Exists(Marker)).ShouldBe((14, false));
    }

    [Fact]
    public async Task Approval_of_another_command_is_not_used()
    {
        service.On(Create, FakeService.Approval("approved"));
        var run = await TouchAsync("--idempotency-key", "build-7");
        (run.Exit, File.Exists(Marker), service.Has(Start)).ShouldBe((1, false, false));
    }

    [Fact]
    public async Task Key_of_an_expired_approval_creates_no_second_request()
    {
        service.Refuse(Create, HttpStatusCode.Conflict, "expired", "The approval has expired.");
        (await TouchAsync("--idempotency-key", "build-7")).Exit.ShouldBe(14);
        service.Calls.ShouldHaveSingleItem();
    }

    [Theory]
    [InlineData(HttpStatusCode.Created)]
    [InlineData(HttpStatusCode.OK)]
    public async Task Signal_cancels_a_new_or_resumed_request(HttpStatusCode status)
    {
        creation = status;
        using var signal = new CancellationTokenSource();
        before = call => call == Create ? signal.CancelAsync() : Task.CompletedTask;
        service.On(Decision, "", HttpStatusCode.NoContent);
        var run = await Run.Async(service, "", signal.Token, "run", "--idempotency-key", "build-7", "--", "touch", Marker);
        (run.Exit, service.Has(Cancel), File.Exists(Marker)).ShouldBe((130, true, false), run.Error);
    }

    [Fact]
    public async Task Program_that_disappears_during_the_wait_leaves_the_approval_unused()
    {
        var script = folder.Write("deploy", "#!/bin/sh\n", isExecutable: true);
        before = _ =>
        {
            File.Delete(script);
            return Task.CompletedTask;
        };
        var run = await Run.Async(service, "run", "--", script);
        (run.Exit, service.Has(Start), service.Has(Report)).ShouldBe((14, false, false));
        run.Error.ShouldMatch(@"Changed since the request was created: .*deploy\.");
    }

    [Fact]
    public async Task Unpinned_program_that_disappears_during_the_wait_is_reported_as_a_failure()
    {
        var script = folder.Write("deploy", "#!/bin/sh\n", isExecutable: true);
        before = _ =>
        {
            File.Delete(script);
            return Task.CompletedTask;
        };
        (await Run.Async(service, "run", "--no-pin", script, "--", script)).Exit.ShouldBe(1);
        ((string)Result!["message"]!).ShouldContain("could not be started");
    }

    [Theory]
    [InlineData(HttpStatusCode.NotFound)]
    [InlineData(HttpStatusCode.Forbidden)]
    public async Task Refused_report_keeps_the_exit_code(HttpStatusCode status)
    {
        service.On(Report, "", status, "text/plain");
        var run = await Run.Async(service, "run", "--", "sh", "-c", "exit 3");
        (run.Exit, run.Error.Contains("could not be reported", StringComparison.Ordinal)).ShouldBe((3, true));
    }

    [Fact]
    public async Task Report_that_gets_no_response_ends_at_its_time_limit()
    {
        var time = new ManualTimers();
        var never = new TaskCompletionSource();
        before = call =>
        {
            if (call != Report)
                return Task.CompletedTask;
            time.FireLast();
            return never.Task;
        };
        var run = await Run.WithTimeAsync(service, time, "run", "--", "true");
        run.Exit.ShouldBe(0);
        run.Error.ShouldContain("could not be reported");
    }

    [Fact]
    public async Task Redeemed_token_reaches_only_the_command()
    {
        service.On(Redeem, """{"token":"a.b.c","expiresAt":"2026-01-31T10:00:00.000Z"}""");
        var run = await Run.Async(service, "run", "--redeem", "vault", "--", "sh", "-c", """test "$APPROVALS_REDEEMED_TOKEN" = a.b.c""");
        run.Exit.ShouldBe(0, run.Error);
        (run.Output + run.Error).ShouldNotContain("a.b.c");
    }

    [Fact]
    public async Task Dry_run_runs_nothing()
    {
        service.On($"{Create}/preview", """{"status":"approved","cause":"auto","stages":[]}""");
        var run = await TouchAsync("--dry-run");
        (run.Exit, service.Calls.Count, File.Exists(Marker)).ShouldBe((0, 1, false), run.Error);
    }

    private Task<Run> TouchAsync(params string[] options) => Run.Async(service, ["run", .. options, "--", "touch", Marker]);

    private void Freeze(string call, HttpStatusCode status = HttpStatusCode.RequestTimeout) =>
        service.Refuse(call, status, "frozen", "A freeze applies. Reason: Incident");

    private void Change(string file, string change)
    {
        var modifiedAt = File.GetLastWriteTimeUtc(file);
        File.Delete(file);
        if (change == "directory")
            Directory.CreateDirectory(file);
        if (change == "link")
            File.CreateSymbolicLink(file, folder.Write("other", "{}"));
        if (change is not ("change" or "append"))
            return;
        File.WriteAllText(file, change == "append" ? Plan + " " : Plan.Replace("1.2", "1.3", StringComparison.Ordinal));
        File.SetLastWriteTimeUtc(file, modifiedAt);
    }

    /// <summary>The JSON is indented, so that the fake server does not derive later reads from it.</summary>
    private string Approval(string status)
    {
        var approval = JsonNode.Parse(FakeService.Approval(status))!;
        approval["context"] = Request["context"]!.DeepClone();
        return approval.ToString();
    }

    /// <summary>A clock whose timers fire only when the test says so.</summary>
    private sealed class ManualTimers : TimeProvider
    {
        private Action? last;

        public void FireLast() => last!();

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            last = () => callback(state);
            return base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, period);
        }
    }
}
