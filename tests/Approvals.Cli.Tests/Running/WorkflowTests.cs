using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Running;

public sealed class WorkflowTests
{
    private const string Workflow = """
        {"id":"production-deployment","jobs":[
          {"id":"build","type":"build","config":{}},
          {"id":"approval","type":"approval","dependencies":["build"],"config":{"title":"Approve Production Deployment","description":"Review build artifacts","notifyUsers":["tech-lead@company.com"],"notifyChannels":["slack","email","in-app"],"timeoutMs":1800000,"timeoutAction":"reject","requireMinApprovers":2}},
          {"id":"deploy","type":"deploy","dependencies":["approval"],"config":{}}]}
        """;

    private const string Report = $"POST /api/approvals/{FakeService.Id}/result";

    [Fact]
    public async Task Workflow_of_the_original_runs_with_a_command_for_each_type()
    {
        var service = Approving();
        var run = await RunAsync(service, Workflow, "--command", "build=true", "--command", "deploy=true", "--run-id", "7", "-o", "json");
        run.Exit.ShouldBe(0, run.Error);
        JsonNode.Parse(run.Output)!["jobs"]!["deploy"]!["status"]!.GetValue<string>().ShouldBe("succeeded");
        var created = service.Calls.Single(call => call.Line == "POST /api/approvals?untilCollected=true");
        JsonNode.Parse(created.Body)!["requireMinApprovers"]!.GetValue<int>().ShouldBe(2);
    }

    [Fact]
    public async Task Commands_get_the_decision_and_write_to_standard_error()
    {
        var service = Approving();
        var run = await RunAsync(service, Workflow, "--command", "build=echo built", "--command", "deploy=echo \"$APPROVALS_JOB_INPUTS\"");
        run.Exit.ShouldBe(0, run.Error);
        run.Error.ShouldContain("built");
        run.Error.ShouldContain("\"voters\":[\"user:ann\"]");
        run.Output.ShouldMatch("^JOB +RESULT +REASON\nbuild +succeeded\napproval +succeeded\ndeploy +succeeded\n$");
    }

    [Theory]
    [InlineData("rejected", "votes", 10)]
    [InlineData("rejected", "timeout", 11)]
    [InlineData("cancelled", "cancel", 12)]
    public async Task After_a_rejection_nothing_is_deployed_and_the_exit_code_tells_it(string status, string cause, int code)
    {
        var service = new FakeService().On("POST /api/approvals", FakeService.Approval(status, cause));
        var run = await RunAsync(service, Workflow, "--command", "build=true", "--command", "deploy=echo deployed");
        run.Exit.ShouldBe(code);
        run.Output.ShouldMatch("deploy +skipped");
        run.Error.ShouldNotContain("deployed");
    }

    [Fact]
    public async Task A_command_that_fails_ends_with_1()
    {
        var service = new FakeService();
        (await RunAsync(service, Workflow, "--command", "build=exit 7", "--command", "deploy=true")).Exit.ShouldBe(1);
        service.Calls.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("no command is defined for the type 'aproval'", "\"type\":\"approval\"", "\"type\":\"aproval\"")]
    [InlineData("title", "\"title\":\"Approve Production Deployment\",", "")]
    [InlineData("Add 'approval' to the 'dependencies'", "[\"approval\"]", "[\"build\"]")]
    [InlineData("is not a valid workflow", "{\"id\":\"production", "")]
    public async Task What_is_wrong_is_said_before_anything_runs(string message, string replaced, string by)
    {
        var service = new FakeService();
        var workflow = Workflow.Replace(replaced, by, StringComparison.Ordinal);
        var run = await RunAsync(service, workflow, "--command", "build=echo built", "--command", "deploy=true");
        run.Exit.ShouldBe(2);
        run.Error.ShouldContain(message);
        run.Error.ShouldNotContain("built");
        service.Calls.ShouldBeEmpty();
    }

    [Fact]
    public async Task Failed_job_after_an_approval_is_reported_without_its_output()
    {
        var service = Approving();
        (await RunAsync(service, Workflow, "--command", "build=true", "--command", "deploy=echo hunter2; exit 7")).Exit.ShouldBe(1);
        var report = service.Calls.Single(call => call.Line == Report).Body;
        ((string?)JsonNode.Parse(report)!["outcome"]).ShouldBe("failed");
        report.ShouldNotContain("hunter2");
    }

    [Theory]
    [InlineData("depoly")]
    [InlineData("approval")]
    public async Task A_command_for_a_type_whose_jobs_run_none_is_a_wrong_argument(string type)
    {
        var service = new FakeService();
        var run = await RunAsync(service, Workflow, "--command", type + "=./deploy.sh");
        run.ShouldBe(new Run(2, "", $"--command specifies the type '{type}', but no command job has that type. Available types: build, deploy.\n"));
        service.Calls.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("Approval", "")]
    [InlineData("APPROVAL", ""","config":{}""")]
    [InlineData("approval ", "")]
    [InlineData("aproval", "")]
    [InlineData("apporval", ""","config":{"run":" "}""")]
    [InlineData("approvals", "")]
    [InlineData("approve", "")]
    public async Task Empty_job_that_resembles_an_approval_is_refused_before_anything_starts(string type, string config)
    {
        var run = await RunAsync(new FakeService(), $$$"""
            {"id":"w","jobs":[{"id":"gate","type":"{{{type}}}"{{{config}}}},
              {"id":"deploy","type":"deploy","dependencies":["gate"],"config":{"run":"echo deployed"}}]}
            """);
        run.Exit.ShouldBe(2);
        run.Error.ShouldStartWith($"Job 'gate': no command is defined for the type '{type}'. Did you mean 'approval'?");
        run.Error.ShouldNotContain("deployed");
    }

    [Fact]
    public async Task Job_without_a_command_is_invalid_unless_it_is_noop()
    {
        var run = await RunAsync(new FakeService(), """
            {"id":"w","jobs":[{"id":"join","type":"noop"},{"id":"start","type":"app"},
              {"id":"own","type":"approve","config":{"run":"true"}}]}
            """);
        run.ShouldBe(new Run(2, "", "Job 'start': no command is defined for the type 'app'. Set 'run' in the job's 'config', "
            + "or pass --command app=COMMAND. For an empty job, use the type 'noop'.\n"));
    }

    [Theory]
    [InlineData("", "", "gate", 2)]
    [InlineData("", "join", "gate", 0)]
    [InlineData("deploy", "", "gate", 0)]
    [InlineData("join", "", "deploy", 0)]
    public async Task Approval_must_gate_a_command_or_follow_all_commands(string gate, string deploy, string join, int exit)
    {
        var run = await RunAsync(Approving(), $$$"""
            id: w
            jobs:
              - {id: gate, type: approval, dependencies: [{{{gate}}}], config: {title: Deploy}}
              - {id: deploy, type: sh, dependencies: [{{{deploy}}}], config: {run: echo deployed}}
              - {id: join, type: noop, dependencies: [{{{join}}}]}
            """);
        run.Exit.ShouldBe(exit, run.Error);
    }

    [Fact]
    public async Task A_file_that_is_not_there_is_a_wrong_argument() => (await Run.Async(new FakeService(), "workflow", "run", "/absent.json")).Exit.ShouldBe(2);

    private static FakeService Approving() =>
        new FakeService().On("POST /api/approvals", FakeService.Approval("approved")).On(Report, FakeService.Approval("approved"))
            .On($"POST /api/approvals/{FakeService.Id}/start", FakeService.Approval("approved"));

    private static Task<Run> RunAsync(FakeService service, string workflow, params string[] options) =>
        Run.Async(service, workflow, CancellationToken.None, ["workflow", "run", "-", .. options]);
}
