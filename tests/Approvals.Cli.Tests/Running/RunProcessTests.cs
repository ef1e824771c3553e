using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary><c>approvals run</c> and <c>approvals workflow run</c> as processes, against the real server.</summary>
[Trait("Tier", "CI")]
public sealed class RunProcessTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    private const string Ask = "env --default-signal approvals run --approver group:ops";

    /// <summary>Prints each signal that it gets, and exits with 130 after the signal in its argument.</summary>
    private const string Listener = """
        #!/usr/bin/env python3
        import os, signal, sys
        signals = {signal.SIGINT, signal.SIGTERM, signal.SIGHUP}
        signal.pthread_sigmask(signal.SIG_BLOCK, signals)
        print(f"ready {os.getppid()}.", file=sys.stderr, flush=True)
        last = False
        while info := signal.sigtimedwait(signals, 0 if last else 120):
            name = signal.Signals(info.si_signo).name
            print("got", name, file=sys.stderr, flush=True)
            last = last or name == sys.argv[1]
        sys.exit(130)
        """;

    private readonly ScratchFolder folder = new();
    private readonly Approver ann = new(service);

    public void Dispose()
    {
        ann.Dispose();
        folder.Dispose();
    }

    [Fact]
    public async Task Command_has_the_standard_streams_and_its_result_is_shown()
    {
        folder.Write("cat", "#!/bin/sh\necho impostor\n", isExecutable: true);
        using var shell = Start($"printf 'in\\n' | {Ask} -o json --pin cat -- cat - 'no such file'");
        var id = await ApproveAsync(shell);

        var run = await shell.EndAsync();

        (run.Exit, run.Output).ShouldBe((1, "in\n"), run.Error);
        run.Error.ShouldContain("cat: 'no such file'");
        using var reader = Start($"approvals show {id}; approvals history");
        var shown = (await reader.EndAsync()).Output;
        shown.ShouldMatch(@"Result +failed \(exit code 1\), as reported by user:ci");
        shown.ShouldMatch($@"REPORTED RESULT[\s\S]*\n{id[^8..]} +cat - 'no such file' +approved .* failed \(exit code 1\)");
    }

    [Fact]
    public async Task Pipes_are_not_checked_again_and_cannot_be_pinned()
    {
        using var shell = Start($"""
            mkfifo pipe
            {Ask} --pin pipe -- true; echo $?
            {Ask} --context note=@<(echo hello) -- sh -c 'yes | head -n 1'
            """);
        await ApproveAsync(shell);
        var run = await shell.EndAsync();
        (run.Exit, run.Output).ShouldBe((0, "2\ny\n"), run.Error);
        run.Error.ShouldNotContain("Broken pipe");
    }

    [Fact]
    public async Task Command_runs_once_for_all_runs_with_the_same_key()
    {
        const string Line = $"exec {Ask} --idempotency-key same --cancel-on-exit -- echo deployed";
        using var first = Start(Line);
        var id = await Approver.IdInAsync(first);
        using var second = Start(Line);
        (await Approver.IdInAsync(second)).ShouldBe(id);

        await ann.ApproveAsync(id);

        var runs = await Task.WhenAll(first.EndAsync(), second.EndAsync());
        runs.Select(run => (run.Exit, run.Output)).Order().ShouldBe([(0, "deployed\n"), (14, "")]);
        ((string?)(await ann.GetAsync(id))["result"]!["outcome"]).ShouldBe("succeeded");
        using var other = Start(Line + " again");
        var refused = await other.EndAsync();
        (refused.Exit, refused.Output).ShouldBe((14, ""));
        refused.Error.ShouldContain("already used this approval");
    }

    [Fact]
    public async Task Signal_to_a_second_run_with_the_same_key_cancels_the_request_for_both()
    {
        const string Line = $"exec {Ask} --idempotency-key shared -- echo deployed";
        using var first = Start(Line);
        var id = await Approver.IdInAsync(first);
        using var second = Start(Line);
        (await Approver.IdInAsync(second)).ShouldBe(id);

        second.Send("TERM");

        var runs = await Task.WhenAll(first.EndAsync(), second.EndAsync());
        runs.Select(run => (run.Exit, run.Output)).ShouldBe([(12, ""), (143, "")]);
        ((string?)(await ann.GetAsync(id))["status"]).ShouldBe("cancelled");
    }

    [Fact]
    public async Task Run_that_is_killed_after_collecting_is_not_repeated()
    {
        const string Line = $"{Ask} --idempotency-key killed -- sh -c 'echo deployed; kill -KILL $PPID'; echo $?\n";
        using var shell = Start(Line + Line);
        var id = await ApproveAsync(shell);
        (await shell.EndAsync()).Output.ShouldBe("deployed\n137\n14\n");
        (await ann.GetAsync(id))["result"].ShouldBeNull();
    }

    [Theory]
    [InlineData("INT", 130)]
    [InlineData("TERM", 143)]
    [InlineData("HUP", 129)]
    public async Task Signal_cancels_a_pending_request(string signal, int code)
    {
        using var shell = Start($"exec {Ask} -- echo deployed");
        var id = await Approver.IdInAsync(shell);
        shell.Send(signal);
        var run = await shell.EndAsync();
        (run.Exit, run.Output, (string?)(await ann.GetAsync(id))["status"]).ShouldBe((code, "", "cancelled"));
    }

    [Theory]
    [InlineData("INT", "TERM", "")]
    [InlineData("TERM", "HUP", "")]
    [InlineData("HUP", "TERM", "")]
    [InlineData("INT", "TERM", "setsid")]
    public async Task Running_command_gets_a_signal_to_the_CLI_or_its_group_once(string signal, string last, string launcher)
    {
        folder.Write("listen", Listener, isExecutable: true);
        using var shell = Start($"exec setsid {Ask} -- {launcher} ./listen SIG{last}");
        var id = await ApproveAsync(shell);
        await shell.SaysAsync("ready");

        shell.Send(signal);
        await shell.SaysAsync($"got SIG{signal}");
        await shell.SendToGroupAsync(signal);
        await Eventually.Async(() => Count(shell.Error, $"got SIG{signal}") >= 2);
        shell.Send(last);

        var run = await shell.EndAsync();
        (run.Exit, Count(run.Error, $"got SIG{signal}"), Count(run.Error, $"got SIG{last}")).ShouldBe((130, 2, 1), run.Error);
        ((int?)(await ann.GetAsync(id))["result"]!["exitCode"]).ShouldBe(130);
    }

    [Fact]
    public async Task Stopped_script_holds_its_group_until_its_tool_has_exited()
    {
        folder.Write("listen", Listener, isExecutable: true);
        using var shell = Start($"exec {Ask} --concurrency stopped -- sh -c './listen SIGHUP & echo \"tool $!.\" >&2; wait'");
        var id = await ApproveAsync(shell);
        await shell.SaysAsync("ready");

        shell.Send("TERM");
        await shell.SaysAsync("got SIGTERM");

        (await ann.GetAsync(id))["result"].ShouldBeNull();
        await Shell.RunAsync($"kill -HUP {shell.Error.Split("tool ")[^1].Split('.')[0]}");
        (await shell.EndAsync()).Exit.ShouldBe(143);
        ((int?)(await ann.GetAsync(id))["result"]!["exitCode"]).ShouldBe(143);
    }

    [Fact]
    public async Task Command_in_a_terminal_reads_the_keyboard_and_gets_each_interrupt_once()
    {
        folder.Write("listen", Listener, isExecutable: true);
        folder.Write("ask", "#!/bin/sh\necho asking\nread -r word\necho \"read $word\"\nexec ./listen SIGTERM\n", isExecutable: true);
        using var terminal = Start($"mkfifo keys; TERM=xterm exec script -qfec 'exec {Ask} -- ./ask' /dev/null <>keys");
        await Eventually.Async(() => Approver.IdIn(terminal.Output) is not null);
        await ann.ApproveAsync(Approver.IdIn(terminal.Output)!);
        await ShownAsync("asking");
        await TypeAsync(@"yes\r");
        await ShownAsync("read yes");
        await ShownAsync("ready");
        var cli = terminal.Output.Split("ready ")[1].Split('.')[0];

        await Shell.RunAsync($"kill -INT {cli}");
        await ShownAsync("got SIGINT");
        await TypeAsync(@"\003");
        await ShownAsync("got SIGINT", times: 2);
        await Shell.RunAsync($"kill -TERM {cli}");

        var run = await terminal.EndAsync();
        (run.Exit, Count(run.Output, "got SIGINT")).ShouldBe((130, 2), run.Output);

        Task ShownAsync(string text, int times = 1) =>
            Eventually.Async(() => Count(terminal.Output, text) >= times, because: $"no '{text}'");

        Task TypeAsync(string keys) => Shell.RunAsync($"printf '{keys}' > {folder.PathOf("keys")}");
    }

    [Fact]
    public async Task Workflow_asks_to_deploy_the_digest_that_its_build_produced_and_reports_the_result()
    {
        folder.Write("release.yaml", """
            id: release
            jobs:
              - id: build
                type: build
                config:
                  run: echo digest=sha256:4711 >> "$APPROVALS_JOB_OUTPUT"
              - id: approve
                type: approval
                dependencies: [build]
                config:
                  title: Deploy this digest
                  approvers: ["group:ops"]
                  contextFrom:
                    digest: /build/digest
              - id: deploy
                type: deploy
                dependencies: [build, approve]
                config:
                  run: echo "$APPROVALS_JOB_INPUTS"
            """);
        using var shell = Start("approvals workflow run release.yaml");
        var id = await ApproveAsync(shell);

        var run = await shell.EndAsync();

        run.Exit.ShouldBe(0, run.Error);
        run.Error.ShouldContain("\"build\":{\"digest\":\"sha256:4711\"}");
        var approval = await ann.GetAsync(id);
        ((string?)approval["context"]!["digest"], (string?)approval["result"]!["outcome"]).ShouldBe(("sha256:4711", "succeeded"));
    }

    private static int Count(string output, string text) => output.AsSpan().Count(text);

    private Shell Start(string script) => new(
        $"cd '{folder.Root}'\n{script}", ("APPROVALS_URL", service.Url), ("APPROVALS_TOKEN", Tokens.Create("ci", ["requester"], [])));

    private async Task<string> ApproveAsync(Shell shell)
    {
        var id = await Approver.IdInAsync(shell);
        await ann.ApproveAsync(id);
        return id;
    }
}
