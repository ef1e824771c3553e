using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>Cancels a running command with the signals of CI runners. Each test decides when a cleanup ends.</summary>
[Trait("Tier", "Release")]
public sealed class RunnerCancellationTests : IClassFixture<RealService>, IDisposable
{
    /// <summary>Records each signal. After the first one, it cleans up until it gets SIGUSR1.</summary>
    private const string Tool = """
        #!/usr/bin/env python3
        import os, signal, sys
        signals = {signal.SIGINT, signal.SIGTERM, signal.SIGUSR1}
        signal.pthread_sigmask(signal.SIG_BLOCK, signals)
        def log(line):
            with open("tool.log", "a") as file:
                print(line, file=file)
        with open("tool.pid", "w") as file:
            print(os.getpid(), file=file)
        log("ready")
        while (number := signal.sigwait(signals)) != signal.SIGUSR1:
            log(signal.Signals(number).name)
        log("cleaned up")
        sys.exit(1)
        """;

    /// <summary>Sends SIGTERM to each process of a session, the newest first, as GitLab does in a container.</summary>
    private const string ToEachProcess = "kill -TERM $(ps -o pid= --sort=-start_time,-pid -s $(ps -o sid= -p $(cat tool.pid)))";

    private readonly RunScripts scripts;

    public RunnerCancellationTests(RealService service)
    {
        scripts = new RunScripts(service);
        scripts.Folder.Write("tool", Tool, isExecutable: true);
        scripts.Folder.Write("bash.sh", "set -euo pipefail\n./tool\ntouch second\ntouch third\n");
        scripts.Folder.Write("dash.sh", "./tool\ntouch second\n");
        scripts.Folder.Write("steps.py", "import subprocess\nif subprocess.Popen('./tool').wait() == 0:\n    open('second', 'w')\n");
        scripts.Folder.Write("Makefile", "all:\n\t./tool\n\ttouch second\n");
    }

    public enum Runner
    {
        /// <summary>SIGINT to the step's process.</summary>
        GitHub,

        /// <summary>SIGTERM to the process group.</summary>
        GitLabShell,

        /// <summary>SIGTERM to each process.</summary>
        GitLabDocker,

        /// <summary>SIGTERM to the step's process, as from <c>docker stop</c>.</summary>
        Container,
    }

    public void Dispose() => scripts.Dispose();

    [Theory]
    [InlineData(Runner.GitHub, "run", "bash bash.sh", "SIGINT")]
    [InlineData(Runner.GitHub, "run", "dash dash.sh", "SIGINT")]
    [InlineData(Runner.GitHub, "run", "python3 steps.py", "SIGINT")]
    [InlineData(Runner.GitHub, "run", "make", "SIGINT")]
    [InlineData(Runner.GitHub, "workflow", "bash bash.sh", "SIGINT")]
    [InlineData(Runner.GitLabShell, "run", "bash bash.sh", "SIGTERM")]
    [InlineData(Runner.GitLabShell, "run", "dash dash.sh", "SIGTERM")]
    [InlineData(Runner.GitLabShell, "run", "python3 steps.py", "SIGTERM")]
    [InlineData(Runner.GitLabShell, "workflow", "bash bash.sh", "SIGTERM")]
    [InlineData(Runner.GitLabDocker, "run", "bash bash.sh", "SIGTERM")]
    [InlineData(Runner.Container, "run", "bash bash.sh", "SIGINT")]
    [InlineData(Runner.Container, "run", "make", "SIGTERM")]
    [InlineData(Runner.Container, "workflow", "make", "SIGTERM")]
    [InlineData(Runner.Container, "workflow", "bash bash.sh", "SIGINT")]
    public async Task Tool_gets_one_signal_and_the_failure_is_reported_after_its_cleanup(
        Runner runner, string caller, string command, string signal)
    {
        var (shell, id) = await StartAsync(caller, command);
        using var step = shell;

        await CancelAsync(step, runner);
        await LoggedAsync(signal);

        (await scripts.Ann.GetAsync(id))["result"].ShouldBeNull();
        await scripts.RunAsync("kill -USR1 $(cat tool.pid)");
        await ShouldHaveFailedAsync(step, id);
        Read("tool.log").ShouldBe($"ready\n{signal}\ncleaned up\n");
    }

    [Theory]
    [InlineData(Runner.GitHub, "SIGINT")]
    [InlineData(Runner.GitLabShell, "SIGTERM")]
    public async Task Interrupted_script_has_failed_even_if_it_exits_with_0(Runner runner, string signal)
    {
        scripts.Folder.Write("careless.sh", "trap true TERM\n./tool\ntrue\n");
        var (shell, id) = await StartAsync("run", "bash careless.sh");
        using var step = shell;

        await CancelAsync(step, runner);
        await LoggedAsync(signal);
        await scripts.RunAsync("kill -USR1 $(cat tool.pid)");

        (await step.EndAsync()).Exit.ShouldBe(0, step.Error);
        ((string?)(await scripts.Ann.GetAsync(id))["result"]?["outcome"]).ShouldBe("failed", step.Error);
    }

    [Fact]
    public async Task Job_that_exits_with_0_at_a_signal_to_its_group_has_failed()
    {
        const string Command = "trap 'exit 0' TERM; echo ready > tool.log; kill -TERM 0";
        var (shell, id) = await StartAsync("workflow", Command);
        using var step = shell;

        await ShouldHaveFailedAsync(step, id);
    }

    [Fact]
    public async Task Make_stops_after_a_signal_to_its_group()
    {
        var (shell, id) = await StartAsync("run", "make");
        using var step = shell;

        await CancelAsync(step, Runner.GitLabShell);
        await LoggedAsync("SIGTERM");
        await scripts.RunAsync("kill -USR1 $(cat tool.pid)");

        await ShouldHaveFailedAsync(step, id);
        Read("tool.log").ShouldNotContain("SIGINT");
    }

    [Theory]
    [InlineData("run")]
    [InlineData("workflow")]
    public async Task Tool_that_outlasts_the_last_warning_is_killed_and_the_failure_is_reported(string caller)
    {
        var (shell, id) = await StartAsync(caller, "bash bash.sh");
        using var step = shell;
        step.Send("INT");
        await LoggedAsync("SIGINT");

        step.Send("TERM");

        await ShouldHaveFailedAsync(step, id);
        Read("tool.log").ShouldBe("ready\nSIGINT\n");
        (await scripts.RunAsync("ps -o stat= -p $(cat tool.pid) | grep -v Z")).Output.ShouldBeEmpty();
    }

    [Fact]
    public async Task Background_process_that_ignores_the_interrupt_is_terminated_after_the_command()
    {
        scripts.Folder.Write("tunnel.sh", "./tool &\nwait\ntouch second\n");
        var (shell, id) = await StartAsync("run", "dash tunnel.sh");
        using var step = shell;

        step.Send("INT");
        await LoggedAsync("SIGTERM");
        await scripts.RunAsync("kill -USR1 $(cat tool.pid)");

        await ShouldHaveFailedAsync(step, id);
    }

    [Theory]
    [InlineData(Runner.GitHub, "bash apply.sh")]
    [InlineData(Runner.GitHub, "make apply")]
    [InlineData(Runner.GitHub, "./tofu apply -auto-approve")]
    [InlineData(Runner.GitLabShell, "bash apply.sh")]
    [InlineData(Runner.Container, "make apply")]
    public async Task OpenTofu_stops_gracefully_and_saves_its_state(Runner runner, string command)
    {
        var isolated = $"#!/bin/sh\nexec unshare --map-root-user --net '{CondaPrograms.PathOf("tofu")}' \"$@\"\n";
        scripts.Folder.Write("tofu", isolated, isExecutable: true);
        scripts.Folder.Write("apply.sh", "set -euo pipefail\n./tofu apply -auto-approve\ntouch second\n");
        scripts.Folder.Write("Makefile", "apply:\n\t./tofu apply -auto-approve\n\ttouch second\n");
        // The provisioner ignores signals. Otherwise, its failure could end the apply before OpenTofu has handled its own signal.
        scripts.Folder.Write("main.tf", """
            resource "terraform_data" "first" { input = "created" }
            resource "terraform_data" "slow" {
              input = terraform_data.first.output
              provisioner "local-exec" { command = "trap '' INT TERM; echo ready > tool.log; exec tail -f /dev/null" }
            }
            """);
        var (shell, id) = await StartAsync("run", command);
        using var step = shell;

        await CancelAsync(step, runner);

        await ShouldHaveFailedAsync(step, id);
        step.Output.ShouldContain("Gracefully shutting down");
        (step.Output + step.Error).ShouldNotContain("Two interrupts");
        var resources = JsonNode.Parse(Read("terraform.tfstate"))!["resources"]!.AsArray();
        resources.Select(resource => (string?)resource!["name"]).ShouldContain("first");
    }

    private async Task<(Shell Step, string Id)> StartAsync(string caller, string command)
    {
        scripts.Folder.Write("w.json", $$$"""
            {"id":"w","jobs":[{"id":"gate","type":"approval","config":{"title":"Deploy","approvers":["group:ops"]}},
              {"id":"deploy","type":"deploy","dependencies":["gate"],"config":{"run":"{{{command}}} && touch second"}}]}
            """);
        var line = caller == "run" ? $"{RunScripts.Ask} -- {command}" : "env --default-signal approvals workflow run w.json";
        var step = scripts.Start($"exec setsid {line}");
        var id = await Approver.IdInAsync(step);
        await scripts.Ann.ApproveAsync(id);
        await LoggedAsync("ready");
        return (step, id);
    }

    private async Task CancelAsync(Shell step, Runner runner)
    {
        if (runner == Runner.GitLabShell)
            await step.SendToGroupAsync("TERM");
        else if (runner == Runner.GitLabDocker)
            await scripts.RunAsync(ToEachProcess);
        else
            step.Send(runner == Runner.GitHub ? "INT" : "TERM");
    }

    private async Task ShouldHaveFailedAsync(Shell step, string id)
    {
        (await step.EndAsync()).Exit.ShouldNotBe(0, step.Error);
        ((string?)(await scripts.Ann.GetAsync(id))["result"]?["outcome"]).ShouldBe("failed", step.Error);
        File.Exists(scripts.Folder.PathOf("second")).ShouldBeFalse();
    }

    private Task LoggedAsync(string line) =>
        Eventually.Async(() => Read("tool.log").Contains(line, StringComparison.Ordinal), TimeSpan.FromSeconds(60), $"no '{line}'");

    private string Read(string name) => File.Exists(scripts.Folder.PathOf(name)) ? File.ReadAllText(scripts.Folder.PathOf(name)) : "";
}
