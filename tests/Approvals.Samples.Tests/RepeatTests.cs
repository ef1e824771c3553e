using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests;

/// <summary>What is asked when a step runs again, beside another one, or not to its end.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "Release")]
public sealed class RepeatTests(LiveService service) : IDisposable
{
    private readonly JobWorkspace workspace = new();
    private readonly string run = Guid.NewGuid().ToString("N");

    /// <summary>Steps that were cut off, each with the step that follows.</summary>
    private static readonly Dictionary<string, (Func<RepeatTests, Task<Sample>> First, Func<RepeatTests, Task<Sample>> Again)> CutOff = new(StringComparer.Ordinal)
    {
        ["Jenkins runs the step again because its agent was lost"] = (test => test.JenkinsAsync(), test => test.JenkinsAsync()),
        ["GitHub runs the job again because its runner was lost"] = (test => test.GitHubAsync(), test => test.GitHubAsync()),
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
    };

    /// <summary>Programs that withdraw their request when they are told to end.</summary>
    private static readonly Dictionary<string, Func<RepeatTests, Task<Sample>>> Stopped = new(StringComparer.Ordinal)
    {
        ["Jenkins"] = test => test.JenkinsAsync(),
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
    public async Task Action_uses_its_approval_once_even_if_the_job_sets_APPROVAL_KEY()
    {
        await using var first = await ActionAsync("51", ("APPROVAL_KEY", run));
        var asked = await first.AskedAsync();
        await service.DecideAsync(asked[0]);
        (await first.ExitAsync()).ShouldBe(0, first.Output);
        await using var again = await ActionAsync("51", ("APPROVAL_KEY", run));
        (await again.AskedAsync()).ShouldNotBe(asked);
    }

    [Fact]
    public async Task Jenkins_shows_its_command_and_does_not_run_a_script_that_changed_between_two_polls()
    {
        await using var undecided = await PollAsync();
        (await undecided.ExitAsync()).ShouldBe(13, undecided.Output);
        var context = (await service.DecideAsync((await undecided.AskedAsync())[0])).GetProperty("context");
        await File.AppendAllTextAsync(workspace.PathOf("deploy.sh"), "echo more\n");

        await using var changed = await PollAsync();

        context.GetProperty("command")[0].GetString().ShouldBe("./deploy.sh");
        context.GetProperty("commandFiles")[0].GetProperty("content").GetString()!.ShouldContain("echo deployed");
        (await changed.ExitAsync()).ShouldBe(1, changed.Output);
        changed.Output.ShouldContain("differs in the content of ./deploy.sh");
        changed.Output.ShouldNotContain("deployed");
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
            await using var undecided = await PollAsync();
            (await undecided.ExitAsync()).ShouldBe(13, undecided.Output);
            asked = [.. asked, .. await undecided.AskedAsync()];
        }

        asked[1].ShouldBe(asked[0]);
        await service.DecideAsync(asked[0]);
        await using var approved = await PollAsync();
        (await approved.ExitAsync()).ShouldBe(0, approved.Output);
        approved.Output.ShouldContain("deployed");
    }

    [Fact]
    public async Task Jenkins_does_not_repeat_a_deployment_that_exits_like_a_pending_request()
    {
        await File.WriteAllTextAsync(workspace.PathOf("deploy.sh"), "#!/bin/sh\necho failing; exit 13");
        await using var failed = await JenkinsAsync();
        await service.DecideAsync((await failed.AskedAsync())[0]);
        (await failed.ExitAsync()).ShouldBe(13, failed.Output);
        failed.Output.ShouldContain("failing");

        await using var next = await PollAsync();

        (await next.ExitAsync()).ShouldBe(14, next.Output);
        next.Output.ShouldNotContain("failing");
    }

    [Fact]
    public async Task Jenkins_withdraws_the_request_of_an_aborted_build()
    {
        await using var undecided = await PollAsync();
        (await undecided.ExitAsync()).ShouldBe(13, undecided.Output);
        var asked = await undecided.AskedAsync();
        await using var aborted = await PollAsync("cancel");
        (await aborted.ExitAsync()).ShouldBe(0, aborted.Output);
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

    [Fact]
    public async Task Action_withdraws_its_request_when_it_is_told_to_end_before_it_has_the_answer()
    {
        await using var link = new TcpLink(new Uri(service.Url).Port);
        link.Stop(LinkDirection.ToClient);
        await using var sample = await ActionAsync("51", ("APPROVALS_URL", $"http://127.0.0.1:{link.Port}"), ("APPROVAL_FACTS", "false"));
        var asked = (await service.FindAsync(Title)).GetProperty("id").GetString()!;
        await sample.TerminateAsync();
        link.Resume(LinkDirection.ToClient);
        (await sample.ExitAsync()).ShouldBe(143, sample.Output);
        (await service.GetAsync(asked)).GetProperty("status").GetString().ShouldBe("cancelled");
    }

    [Fact]
    public async Task Action_that_withdrew_its_request_asks_again_when_it_restarts()
    {
        await using var stopped = await GitHubAsync();
        var asked = await stopped.AskedAsync();
        await stopped.TerminateAsync();
        await stopped.ExitAsync();
        await using var repeated = await GitHubAsync();
        var anew = await repeated.AskedAsync();
        anew.ShouldNotBe(asked);
        await service.DecideAsync(anew[0]);
        (await repeated.ExitAsync()).ShouldBe(0, repeated.Output);
    }

    public void Dispose() => workspace.Dispose();

    private static string Engine(string name) => Path.Combine(LiveService.Root, "tests/Approvals.Samples.Tests/Engines", name + "_engine.py");

    private Task<Sample> JenkinsAsync(string number = "7", string stage = "Deploy", string started = "1") => CiStep.JenkinsAsync(service, workspace.Folder, run, number, stage, started);

    private Task<Sample> PollAsync(string mode = "poll") =>
        CiStep.JenkinsAsync(service, workspace.Folder, run, environment: [("MODE", mode), ("POLL_TIME", "1s")]);

    private Task<Sample> GitHubAsync(string attempt = "1", string job = "deploy", string key = "production") => CiStep.GitHubAsync(service, Title, run, attempt, job, key);

    private Task<Sample> ActionAsync(string checkRun, params (string, string)[] environment) => CiStep.GitHubActionAsync(
        service,
        [
            ("github.run_id", run), ("job.check_run_id", checkRun), ("inputs.url", service.Url), ("inputs.token", LiveService.ApiKey),
            ("inputs.title", Title),
        ],
        environment);
}
