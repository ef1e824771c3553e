using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests;

/// <summary>What is asked when a step runs again, beside another one, or not to its end.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "System")]
public sealed class RepeatTests(LiveService service, JenkinsWorkspace workspace) : IClassFixture<JenkinsWorkspace>
{
    private readonly string run = Guid.NewGuid().ToString("N");

    /// <summary>Steps that were cut off, each with the step that follows.</summary>
    private static readonly Dictionary<string, (Func<RepeatTests, Task<Sample>> First, Func<RepeatTests, Task<Sample>> Again)> CutOff = new(StringComparer.Ordinal)
    {
        ["Jenkins runs the step again because its agent was lost"] = (test => test.JenkinsAsync(), test => test.JenkinsAsync()),
        ["GitHub runs the job again because its runner was lost"] = (test => test.GitHubAsync(), test => test.GitHubAsync()),
        ["approved.sh is repeated with its key"] = (test => test.ShellAsync("a"), test => test.ShellAsync("a")),
        ["approvals.py is repeated with its key"] = (test => test.PythonAsync("a"), test => test.PythonAsync("a")),
    };

    /// <summary>Steps that ran after an approval, each with a step for which it must not count.</summary>
    private static readonly Dictionary<string, (Func<RepeatTests, Task<Sample>> First, Func<RepeatTests, Task<Sample>> Again)> Approved = new(StringComparer.Ordinal)
    {
        ["Jenkins: another stage of the build"] = (test => test.JenkinsAsync(), test => test.JenkinsAsync(stage: "Deploy again")),
        ["Jenkins: the next build"] = (test => test.JenkinsAsync(), test => test.JenkinsAsync(number: "8")),
        ["Jenkins: the first build of a job that was made again"] = (test => test.JenkinsAsync(), test => test.JenkinsAsync(started: "2")),
        ["GitHub: Re-run"] = (test => test.GitHubAsync(), test => test.GitHubAsync(attempt: "2")),
        ["GitHub: another job"] = (test => test.GitHubAsync(), test => test.GitHubAsync(job: "roll-out")),
        ["GitHub: another job of the matrix"] = (test => test.GitHubAsync(), test => test.GitHubAsync(key: "staging")),
        ["GitHub: the same job again"] = (test => test.GitHubAsync(), test => test.GitHubAsync()),
        ["approved.sh: another key"] = (test => test.ShellAsync("a"), test => test.ShellAsync("b")),
        ["approved.sh: no key"] = (test => test.ShellAsync(), test => test.ShellAsync()),
        ["approvals.py: no key"] = (test => test.PythonAsync(), test => test.PythonAsync()),
    };

    /// <summary>Programs that withdraw their request when they are told to end.</summary>
    private static readonly Dictionary<string, Func<RepeatTests, Task<Sample>>> Stopped = new(StringComparer.Ordinal)
    {
        ["approved.sh"] = test => test.ShellAsync(),
        ["approvals.py"] = test => test.PythonAsync(),
        ["GitHub"] = test => test.GitHubAsync(),
    };

    private string Title => "Deploy " + run;

    public static TheoryData<string> CutOffSteps => [.. CutOff.Keys];

    public static TheoryData<string> ApprovedSteps => [.. Approved.Keys];

    public static TheoryData<string> StoppedPrograms => [.. Stopped.Keys];

    [Theory]
    [MemberData(nameof(CutOffSteps))]
    public async Task Step_that_was_killed_while_it_waited_goes_on_with_its_question(string step)
    {
        var (first, again) = CutOff[step];
        string[] asked;
        await using (var killed = await first(this))
            asked = await killed.AskedAsync();
        await using var repeated = await again(this);
        (await repeated.AskedAsync()).ShouldBe(asked);
        await service.DecideAsync(asked[0]);
        (await repeated.ExitAsync()).ShouldBe(0, repeated.Output);
    }

    [Theory]
    [MemberData(nameof(ApprovedSteps))]
    public async Task Approval_does_not_count_for_another_step(string step)
    {
        var (first, again) = Approved[step];
        await using var approved = await first(this);
        var asked = await approved.AskedAsync();
        await service.DecideAsync(asked[0]);
        (await approved.ExitAsync()).ShouldBe(0, approved.Output);

        await using var other = await again(this);
        var anew = await other.AskedAsync();
        anew.ShouldNotBe(asked);
        await service.DecideAsync(anew[0], "once is enough");
        (await other.ExitAsync()).ShouldNotBe(0);
        other.Output.ShouldContain("once is enough");
        other.Output.ShouldNotContain("deployed");
    }

    [Fact]
    public async Task Two_calls_of_a_reusable_workflow_wait_for_their_own_requests()
    {
        await using var staging = await ActionAsync("51");
        await using var production = await ActionAsync("52");
        (await production.AskedAsync()).ShouldNotBe(await staging.AskedAsync());
    }

    [Fact]
    public async Task Action_has_the_ID_the_approvers_and_the_inputs_as_outputs()
    {
        var inputs = new[] { new { name = "note", type = "string" } };
        await service.PutPolicyAsync("p" + run, new { approvers = new[] { "group:ops" }, inputs });
        var outputs = Path.Combine(workspace.Folder, run);
        await using var action = await ActionAsync("51", ("APPROVERS", ""), ("APPROVAL_POLICY", "p" + run), ("GITHUB_OUTPUT", outputs));
        var id = (await action.AskedAsync())[0];
        await service.DecideAsync(id, inputs: new { note = "a \"b\", $(c) }" });
        (await action.ExitAsync()).ShouldBe(0, action.Output);
        (await File.ReadAllLinesAsync(outputs))
            .ShouldBe([$"id={id}", "approved-by=user:ann@example.com", """inputs={"note":"a \"b\", $(c) }"}"""]);
    }

    [Fact]
    public async Task Key_that_the_user_set_replays_its_approval()
    {
        await using var first = await ShellAsync("a");
        await service.DecideAsync((await first.AskedAsync())[0]);
        await first.ExitAsync();
        await using var again = await ShellAsync("a");
        (await again.ExitAsync()).ShouldBe(0, again.Output);
    }

    [Fact]
    public async Task Steps_of_Jenkins_and_GitHub_say_who_started_the_run()
    {
        foreach (var step in (Func<Task<Sample>>[])[() => JenkinsAsync(), () => GitHubAsync()])
        {
            await using var sample = await step();
            (await service.GetAsync((await sample.AskedAsync())[0])).GetProperty("initiator").GetString().ShouldBe("user:octocat");
        }
    }

    [Fact]
    public async Task Jenkins_looks_again_and_again_and_deploys_after_the_approval()
    {
        string[] asked = [];
        for (var look = 1; look <= 2; look++)
        {
            await using var undecided = await LookAsync("once");
            (await undecided.ExitAsync()).ShouldBe(13, undecided.Output);
            asked = [.. asked, .. await undecided.AskedAsync()];
        }

        asked[1].ShouldBe(asked[0]);
        await service.DecideAsync(asked[0]);
        await using var approved = await LookAsync("once");
        (await approved.ExitAsync()).ShouldBe(0, approved.Output);
        approved.Output.ShouldContain("deployed");
    }

    [Fact]
    public async Task Jenkins_does_not_mistake_a_failed_deployment_for_a_pending_request()
    {
        var script = Path.Combine(workspace.Folder, run + ".sh");
        await File.WriteAllTextAsync(script, "echo failing; exit 13");
        var command = ("COMMAND", "sh " + script);
        await using var undecided = await CiStep.JenkinsAsync(service, workspace.Folder, run, look: "once", environment: command);
        (await undecided.ExitAsync()).ShouldBe(13, undecided.Output);
        await service.DecideAsync((await undecided.AskedAsync())[0]);
        await using var failed = await CiStep.JenkinsAsync(service, workspace.Folder, run, look: "once", environment: command);
        (await failed.ExitAsync()).ShouldBe(1, failed.Output);
        failed.Output.ShouldContain("failing");
    }

    [Fact]
    public async Task Jenkins_withdraws_the_request_of_an_aborted_build()
    {
        await using var undecided = await LookAsync("once");
        (await undecided.ExitAsync()).ShouldBe(13, undecided.Output);
        var asked = await undecided.AskedAsync();
        await using var aborted = await LookAsync("withdraw");
        (await aborted.ExitAsync()).ShouldBe(12, aborted.Output);
        (await service.GetAsync(asked[0])).GetProperty("status").GetString().ShouldBe("cancelled");
    }

    [Fact]
    public async Task Steps_of_an_Argo_workflow_ask_each_for_themselves()
    {
        var workflow = await File.ReadAllTextAsync(Path.Combine(LiveService.Root, "samples/argo/workflow.yaml"));
        var file = Path.Combine(workspace.Folder, run + ".yaml");
        await File.WriteAllTextAsync(file, workflow.Replace("        - - name: ask\n", "        - - name: ask-before\n            template: ask\n        - - name: ask\n", StringComparison.Ordinal));
        await using var sample = Sample.Start(service, Sample.Python, [Engine("argo"), file, run]);
        await service.FindAsync(Title, 2);
    }

    [Theory]
    [MemberData(nameof(StoppedPrograms))]
    public async Task Program_that_is_told_to_end_withdraws_its_request(string program)
    {
        await using var sample = await Stopped[program](this);
        var asked = await sample.AskedAsync();
        await sample.TerminateAsync();
        (await sample.ExitAsync()).ShouldBe(143, sample.Output);
        (await service.GetAsync(asked[0])).GetProperty("status").GetString().ShouldBe("cancelled");
    }

    [Theory]
    [InlineData("sh", "shell/approved.sh")]
    [InlineData(Sample.Python, "python/approvals.py")]
    public async Task Request_is_withdrawn_too_when_the_program_is_told_to_end_before_it_has_the_answer(string program, string file)
    {
        await using var link = new TcpLink(new Uri(service.Url).Port);
        link.Stop(LinkDirection.ToClient);
        await using var sample = Sample.Start(service, program, [file, Title], ("APPROVALS_URL", $"http://127.0.0.1:{link.Port}"));
        var asked = (await service.FindAsync(Title)).GetProperty("id").GetString()!;
        await sample.TerminateAsync();
        link.Resume(LinkDirection.ToClient);
        (await sample.ExitAsync()).ShouldBe(143, sample.Output);
        (await service.GetAsync(asked)).GetProperty("status").GetString().ShouldBe("cancelled");
    }

    [Theory]
    [InlineData("approved.sh is repeated with its key")]
    [InlineData("approvals.py is repeated with its key")]
    public async Task Step_that_withdrew_its_question_asks_anew_when_it_runs_again(string step)
    {
        var (first, again) = CutOff[step];
        await using var stopped = await first(this);
        var asked = await stopped.AskedAsync();
        await stopped.TerminateAsync();
        await stopped.ExitAsync();
        await using var repeated = await again(this);
        var anew = await repeated.AskedAsync();
        anew.ShouldNotBe(asked);
        await service.DecideAsync(anew[0]);
        (await repeated.ExitAsync()).ShouldBe(0, repeated.Output);
    }

    [Theory]
    [InlineData("sh", "shell/approved.sh")]
    [InlineData(Sample.Python, "python/approvals.py")]
    public async Task Lost_answer_makes_no_second_question(string program, string file)
    {
        await using var link = new TcpLink(new Uri(service.Url).Port);
        var isLost = link.LoseAnswerTo("POST /api/approvals HTTP");
        await using var sample = Sample.Start(service, program, [file, Title], ("APPROVALS_URL", $"http://127.0.0.1:{link.Port}"));
        await isLost;
        var asked = await sample.AskedAsync();
        (await service.PendingAsync(Title)).Select(approval => approval.GetProperty("id").GetString()).ShouldBe(asked);
        await service.DecideAsync(asked[0]);
        (await sample.ExitAsync()).ShouldBe(0, sample.Output);
    }

    private static string Engine(string name) => Path.Combine(LiveService.Root, "tests/Approvals.Samples.Tests/Engines", name + "_engine.py");

    private Task<Sample> JenkinsAsync(string number = "7", string stage = "Deploy", string started = "1") => CiStep.JenkinsAsync(service, workspace.Folder, run, number, stage, started);

    private Task<Sample> LookAsync(string look) => CiStep.JenkinsAsync(service, workspace.Folder, run, look: look);

    private Task<Sample> GitHubAsync(string attempt = "1", string job = "deploy", string key = "production") => CiStep.GitHubAsync(service, Title, run, attempt, job, key);

    private Task<Sample> ActionAsync(string checkRun, params (string, string)[] environment) => CiStep.GitHubActionAsync(
        service,
        [
            ("github.run_id", run), ("job.check_run_id", checkRun), ("inputs.url", service.Url), ("inputs.token", LiveService.ApiKey),
            ("inputs.title", Title),
        ],
        environment);

    private Task<Sample> ShellAsync(string? key = null) => Task.FromResult(Sample.Start(service, "sh", ["shell/approved.sh", Title], Key(key)));

    private Task<Sample> PythonAsync(string? key = null) => Task.FromResult(Sample.Start(service, Sample.Python, ["python/approvals.py", Title, "group:ops"], Key(key)));

    private (string Name, string Value)[] Key(string? key) => key is null ? [] : [("APPROVAL_KEY", $"{run}-{key}")];
}
