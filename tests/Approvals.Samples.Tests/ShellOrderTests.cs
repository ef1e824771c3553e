using System.Text.Json;
using Approvals.Samples.Tests.Conformance;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;
using Microsoft.AspNetCore.Builder;

namespace Approvals.Samples.Tests;

/// <summary>Runs of <c>approved.sh</c> and the GitHub action in one concurrency group.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "System")]
[Trait("Gate", "CI")]
public sealed class ShellOrderTests(LiveService service) : IAsyncLifetime
{
    private const string WaitsForResult = "Waiting for the result of request";

    /// <summary>A command that runs until <see cref="FinishAsync"/> is called.</summary>
    private const string Slow = "echo running; cat finish; echo v1 >>deployed";

    private readonly JenkinsWorkspace workspace = new();
    private readonly string group = Guid.NewGuid().ToString("N");
    private readonly List<Sample> runs = [];

    private string[] Deployed => File.ReadAllLines(Path.Combine(workspace.Folder, "deployed"));

    public Task InitializeAsync() => RunAsync("mkfifo finish");

    public async Task DisposeAsync()
    {
        foreach (var run in runs)
            await run.DisposeAsync();
        workspace.Dispose();
    }

    [Theory]
    [InlineData("sh", "APPROVAL_RUN_KEY")]
    [InlineData("sh", "APPROVAL_KEY")]
    [InlineData("bash", "APPROVAL_RUN_KEY")]
    public async Task Newer_run_waits_for_the_result_of_the_running_one(string shell, string key)
    {
        var (first, id) = await ApprovedAsync(Start([shell], Slow + "; exit 7", (key, group)));
        await SaysAsync(first, "running");
        var (second, newer) = await ApprovedAsync(Start([shell], "echo v2 >>deployed"));
        await SaysAsync(second, WaitsForResult);

        await FinishAsync();

        (await first.ExitAsync()).ShouldBe(7, first.Output);
        (await second.ExitAsync()).ShouldBe(0, second.Output);
        Deployed.ShouldBe(["v1", "v2"]);
        (await ResultOfAsync(id)).ShouldBe("failed 7");
        (await ResultOfAsync(newer)).ShouldBe("succeeded 0");
    }

    [Theory]
    [InlineData("sh", "TERM", "")]
    [InlineData("sh", "TERM", "-")]
    [InlineData("sh", "INT", "")]
    [InlineData("sh", "INT", "-")]
    [InlineData("bash", "TERM", "")]
    [InlineData("bash", "INT", "-")]
    public async Task Stopped_run_reports_only_after_its_command_and_the_children_of_that_have_ended(
        string shell, string signal, string target)
    {
        // The outer shell exits on the signal, and its child cleans up slowly.
        await File.WriteAllTextAsync(Path.Combine(workspace.Folder, "child.py"), """
            import signal
            signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGINT, signal.SIGTERM])
            print("running", flush=True)
            signal.sigwait([signal.SIGINT, signal.SIGTERM])
            print("cleaning up", flush=True)
            open("finish").read()
            print("v1", "twice" if signal.sigpending() else "once", file=open("deployed", "a"))
            """);
        var command = $"echo $PPID >pid; {Sample.Python} child.py; true";
        var (first, id) = await ApprovedAsync(Start(["setsid", "env", "--default-signal", shell], command));
        await SaysAsync(first, "running");

        await RunAsync($"kill -s {signal} -- {target}$(cat pid)");

        await SaysAsync(first, "cleaning up");
        var (second, _) = await ApprovedAsync(Start([shell], "echo v2 >>deployed"));
        await SaysAsync(second, WaitsForResult);
        await FinishAsync();
        var code = await first.ExitAsync();
        code.ShouldBeOneOf([130, 143], first.Output);
        (await second.ExitAsync()).ShouldBe(0, second.Output);
        Deployed.ShouldBe(["v1 once", "v2"]);
        (await ResultOfAsync(id)).ShouldBe($"failed {code}");
    }

    [Fact]
    public async Task Run_that_is_stopped_during_its_start_frees_the_group_without_running_the_command()
    {
        using var http = new HttpClient();
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var stopped = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var proxy = await FakeProxy.StartAsync(app => app.Run(async context =>
        {
            var url = service.Url + context.Request.Path + context.Request.QueryString;
            var answer = await Relay.SendAsync(http, context, url, await Relay.ReadBodyAsync(context));
            if (url.EndsWith("/start", StringComparison.Ordinal) && started.TrySetResult())
            {
                await stopped.Task;
                context.Abort();
                return;
            }

            await answer.WriteAsync(context);
        }));
        var (first, id) = await ApprovedAsync(Start(["sh"], "echo v1 >>deployed", ("APPROVALS_URL", proxy.Urls.Single())));
        await started.Task.WaitAsync(Eventually.DefaultDeadline);

        await first.TerminateAsync();
        stopped.SetResult();

        (await first.ExitAsync()).ShouldBe(143, first.Output);
        (await service.GetAsync(id)).GetProperty("result").GetProperty("message").GetString().ShouldBe("The command did not run.");
        var (second, _) = await ApprovedAsync(Start(["sh"], "echo v2 >>deployed"));
        (await second.ExitAsync()).ShouldBe(0, second.Output);
        Deployed.ShouldBe(["v2"]);
    }

    [Fact]
    public async Task Command_reads_the_input_of_the_script()
    {
        var (run, _) = await ApprovedAsync(Start(["sh", "-c", "echo v1 | sh \"$@\"", "sh"], "cat >deployed"));
        (await run.ExitAsync()).ShouldBe(0, run.Output);
        Deployed.ShouldBe(["v1"]);
    }

    [Fact]
    public async Task Replay_after_a_failure_is_another_attempt_and_stops_after_a_newer_run()
    {
        var key = ("APPROVAL_KEY", group);
        var (failed, id) = await ApprovedAsync(Start(["sh"], "exit 7", key));
        (await failed.ExitAsync()).ShouldBe(7, failed.Output);
        for (var replay = 0; replay < 2; replay++)
        {
            var repeated = Start(["sh"], "echo v1 >>deployed", key);
            (await repeated.ExitAsync()).ShouldBe(0, repeated.Output);
            repeated.Output.ShouldNotContain("Warning");
        }

        (await ResultOfAsync(id)).ShouldBe("succeeded 0");
        var (second, newer) = await ApprovedAsync(Start(["sh"], "echo v2 >>deployed"));
        (await second.ExitAsync()).ShouldBe(0, second.Output);

        var late = Start(["sh"], "echo v1 >>deployed", key);

        (await late.ExitAsync()).ShouldBe(14, late.Output);
        late.Output.ShouldContain(newer);
        late.Output.ShouldContain("set concurrency only on the last one");
        Deployed.ShouldBe(["v1", "v1", "v2"]);
    }

    [Theory]
    [InlineData("sh approved.sh Inner")]
    [InlineData("\"$CLI\" run --approver group:ops --no-pin . --concurrency \"$APPROVAL_CONCURRENCY\" --")]
    public async Task Nested_runs_neither_wait_for_the_outer_one_nor_replace_a_newer_one(string gate)
    {
        var command = $"echo running; cat finish; {gate} {gate} {gate} sh -c 'echo inner >>deployed'; echo outer >>deployed";
        var (outer, _) = await ApprovedAsync(Start(["sh"], command, ("CLI", TestedPrograms.Cli), ("XDG_STATE_HOME", workspace.Folder)));
        await SaysAsync(outer, "running");
        var newer = Start(["sh"], "echo v2 >>deployed");
        var pending = (await newer.AskedAsync())[0];

        await FinishAsync();
        await service.DecideAsync((await outer.AskedAsync(2))[1]);
        await service.DecideAsync((await outer.AskedAsync(3))[2]);
        var innermost = (await outer.AskedAsync(4))[3];
        await service.DecideAsync(pending);
        await SaysAsync(newer, WaitsForResult);
        await service.DecideAsync(innermost);

        (await outer.ExitAsync()).ShouldBe(0, outer.Output);
        (await newer.ExitAsync()).ShouldBe(0, newer.Output);
        Deployed.ShouldBe(["inner", "outer", "v2"]);
    }

    [Fact]
    public async Task Action_reports_no_result_so_a_newer_job_does_not_wait()
    {
        for (var job = 1; job <= 2; job++)
        {
            var (action, id) = await ApprovedAsync(await StartActionAsync(("job.check_run_id", $"{job}"), ("inputs.concurrency", group)));
            (await action.ExitAsync()).ShouldBe(0, action.Output);
            (await service.GetAsync(id)).GetProperty("result").ValueKind.ShouldBe(JsonValueKind.Null);
        }
    }

    [Fact]
    public async Task Jobs_of_a_matrix_have_their_own_requests_without_a_check_run_ID()
    {
        var first = await StartActionAsync(("job.check_run_id", ""), ("strategy.job-index", "0"));
        var second = await StartActionAsync(("job.check_run_id", ""), ("strategy.job-index", "1"));
        (await second.AskedAsync()).ShouldNotBe(await first.AskedAsync());
    }

    [Fact]
    public async Task Jobs_of_the_documented_matrix_do_not_replace_each_other()
    {
        var page = await File.ReadAllTextAsync(Path.Combine(LiveService.Root, "samples/github-actions/README.md"));
        var documented = page.Split("## Deploy a matrix")[1].Split("concurrency: ")[1].Split('\n')[0];
        var jobs = new List<(Sample Job, string Id)>();
        foreach (var region in (string[])["eu", "us"])
        {
            var concurrency = group + documented.Replace("${{ matrix.region }}", region, StringComparison.Ordinal);
            var index = ("strategy.job-index", $"{jobs.Count}");
            var job = await StartActionAsync(("job.check_run_id", ""), index, ("inputs.concurrency", concurrency));
            jobs.Add((job, (await job.AskedAsync())[0]));
        }

        foreach (var (job, id) in jobs.AsEnumerable().Reverse())
        {
            await service.DecideAsync(id);
            (await job.ExitAsync()).ShouldBe(0, job.Output);
        }
    }

    private static Task SaysAsync(Sample run, string text) =>
        Eventually.Async(() => run.Output.Contains(text, StringComparison.Ordinal), because: $"'{text}' was not printed");

    /// <param name="shell">The words before the name of the script.</param>
    private Sample Start(string[] shell, string command, params (string Name, string Value)[] environment)
    {
        string[] arguments = [.. shell[1..], "approved.sh", "Deploy", "sh", "-c", command];
        (string, string)[] variables = [.. Ci.CiPlatforms.None, ("APPROVAL_CONCURRENCY", group), .. environment];
        var run = Sample.StartIn(workspace.Folder, service, shell[0], arguments, variables);
        runs.Add(run);
        return run;
    }

    private async Task<Sample> StartActionAsync(params (string Name, string Value)[] expressions)
    {
        (string, string)[] common =
            [("github.run_id", group), ("inputs.url", service.Url), ("inputs.token", LiveService.ApiKey), ("inputs.title", "Deploy")];
        var action = await CiStep.GitHubActionAsync(service, [.. common, .. expressions]);
        runs.Add(action);
        return action;
    }

    private async Task<(Sample Run, string Id)> ApprovedAsync(Sample run)
    {
        var id = (await run.AskedAsync())[0];
        await service.DecideAsync(id);
        return (run, id);
    }

    private async Task<string> ResultOfAsync(string id)
    {
        var result = (await service.GetAsync(id)).GetProperty("result");
        return $"{result.GetProperty("outcome")} {result.GetProperty("exitCode")}";
    }

    private Task FinishAsync() => RunAsync(": >finish");

    private async Task RunAsync(string command)
    {
        await using var shell = Sample.StartIn(workspace.Folder, service, "sh", ["-ec", command]);
        (await shell.ExitAsync()).ShouldBe(0, shell.Output);
    }
}
