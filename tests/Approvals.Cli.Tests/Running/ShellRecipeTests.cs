using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Approvals.Cli.Yaml;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>Runs the shell recipes of the documentation as they are printed, outside the checkout.</summary>
[Trait("Tier", "CI")]
public sealed class ShellRecipeTests(RealService service) : IClassFixture<RealService>, IAsyncLifetime, IDisposable
{
    private const string ShellPage = "samples/shell/README.md";

    private static readonly string[] Approvers = ["group:ops"];

    private readonly RunScripts scripts = new(service);

    private readonly (string, string) token = ("APPROVALS_TOKEN", Tokens.Create("ci", ["requester"], []));

    private static string FirstExample => BlockOf(ShellPage, "# Shell", "sh");

    private string[] Deployed => File.ReadAllLines(scripts.Folder.PathOf("deployed.log"));

    public async Task InitializeAsync()
    {
        scripts.Folder.Write("deployed.log", "");
        scripts.Folder.Write("deploy.sh", "#!/bin/sh\neval \"${BEFORE:-}\"\necho \"${VERSION:-v1}\" >>deployed.log\n", isExecutable: true);
        using var root = new HttpClient();
        root.DefaultRequestHeaders.Authorization = new("Bearer", Tokens.Create("root", ["operator"], []));
        // The recipes have a fixed service, so each test needs its own environment.
        var policy = new { approvers = Approvers, environment = $"production-{Guid.NewGuid():N}" };
        using var saved = await root.PutAsJsonAsync($"{service.Url}/api/policies/production-deploy", policy);
        saved.EnsureSuccessStatusCode();
    }

    public Task DisposeAsync() => Task.CompletedTask;

    public void Dispose() => scripts.Dispose();

    [Theory]
    [InlineData("true", 0, "succeeded")]
    [InlineData("exit 7", 7, "failed")]
    public async Task First_example_runs_an_approved_command_and_reports_its_result(string before, int exitCode, string outcome)
    {
        var (run, id) = await scripts.ApproveAfterAsync(FirstExample, "test ! -s deployed.log", token, ("BEFORE", before));

        run.Exit.ShouldBe(exitCode, run.Error);
        Deployed.Length.ShouldBe(exitCode == 0 ? 1 : 0);
        ((string?)(await scripts.Ann.GetAsync(id))["result"]?["outcome"]).ShouldBe(outcome);
    }

    [Theory]
    [InlineData("# Shell")]
    [InlineData("## Split the steps")]
    public async Task Example_does_not_run_a_rejected_command(string heading)
    {
        using var job = scripts.Start(BlockOf(ShellPage, heading, "sh"), token);
        var id = await Approver.IdInAsync(job);

        var ann = ("APPROVALS_TOKEN", Tokens.Create("ann", ["approver"], ["ops"]));
        await scripts.RunAsync($"approvals reject {id} --reason 'Tests are red.'", ann);

        var run = await job.EndAsync();
        run.Exit.ShouldBe(10, run.Error);
        (run.Output + run.Error).ShouldContain("Tests are red.");
        Deployed.ShouldBeEmpty();
    }

    [Fact]
    public async Task Two_runs_of_the_first_example_do_not_overlap()
    {
        using var first = scripts.Start(FirstExample, token, ("BEFORE", "mkfifo finish; echo running >&2; cat finish"));
        await scripts.Ann.ApproveAsync(await Approver.IdInAsync(first));
        await first.SaysAsync("running\n");
        using var second = scripts.Start(FirstExample, token, ("VERSION", "v2"));
        await scripts.Ann.ApproveAsync(await Approver.IdInAsync(second));
        await second.SaysAsync("Waiting for the result of request");

        await scripts.RunAsync(": >finish");

        (await first.EndAsync()).Exit.ShouldBe(0, first.Error);
        (await second.EndAsync()).Exit.ShouldBe(0, second.Error);
        Deployed.ShouldBe(["v1", "v2"]);
    }

    [Fact]
    public async Task Example_that_splits_the_steps_runs_an_approved_command()
    {
        var (run, _) = await scripts.ApproveAfterAsync(BlockOf(ShellPage, "## Split the steps", "sh"), "test ! -s deployed.log", token);
        run.Exit.ShouldBe(0, run.Error);
        Deployed.ShouldBe(["v1"]);
    }

    [Fact]
    public async Task Two_job_recipe_deploys_after_a_failure_when_its_jobs_are_retried_as_the_message_says()
    {
        var setup = await scripts.RunAsync("""
            git init -q origin && mv deploy.sh origin && cd origin && git add . &&
            git -c user.name=Bob -c user.email=bob@example.com commit -qm Deploy
            """);
        setup.Exit.ShouldBe(0, setup.Error);
        var first = await AskAndApproveAsync(jobId: 1);
        (await RunJobAsync("deploy", jobId: 2, ("BEFORE", "exit 7"))).Exit.ShouldBe(7);

        var retried = await RunJobAsync("deploy", jobId: 3);

        retried.Exit.ShouldBe(14, retried.Error);
        retried.Error.ShouldContain("To ask again, retry the CI job that created the request, and then this job.");
        (await AskAndApproveAsync(jobId: 4)).ShouldNotBe(first);
        var deployed = await RunJobAsync("deploy", jobId: 5);
        deployed.Exit.ShouldBe(0, deployed.Error);
        (await File.ReadAllTextAsync(scripts.Folder.PathOf("job-5/deployed.log"))).ShouldBe("v1\n");
    }

    /// <summary>By default, GitLab lets a manual job fail without failing its pipeline.</summary>
    [Fact]
    public void Two_job_recipe_does_not_allow_its_deployment_to_fail() => ((bool?)JobOf("deploy")["allow_failure"]).ShouldBe(false);

    private static JsonNode JobOf(string name) =>
        JsonNode.Parse(YamlToJson.Convert(BlockOf("docs/integrate/ci.md", "## Wait without holding a runner", "yaml")))![name]!;

    private static string BlockOf(string page, string heading, string language) =>
        File.ReadAllText(Path.Combine(Built.Root, page)).Split(heading + "\n")[1].Split($"```{language}\n")[1].Split("```")[0];

    private async Task<string> AskAndApproveAsync(int jobId)
    {
        var asked = await RunJobAsync("ask", jobId);
        asked.Exit.ShouldBe(0, asked.Error);
        var id = Approver.IdIn(asked.Error).ShouldNotBeNull();
        await scripts.Ann.ApproveAsync(id);
        return id;
    }

    /// <summary>GitLab runs each job in a new checkout, and gives it the dotenv report of the latest job that it needs.</summary>
    private Task<Run> RunJobAsync(string name, int jobId, params (string Name, string Value)[] environment)
    {
        var job = JobOf(name);
        List<string> lines = ["set -e", $"git clone -q origin job-{jobId}", $"cd job-{jobId}"];
        lines.AddRange(TextsOf(job["needs"]).Select(needed => $"set -a; . ../{needed}.env; set +a"));
        lines.AddRange(TextsOf(job["script"]));
        if (job["artifacts"]?["reports"]?["dotenv"] is { } report)
            lines.Add($"cp {report} ../{name}.env");
        (string, string)[] variables = [token, ("CI", "true"), ("GITLAB_CI", "true"), ("CI_PIPELINE_ID", "7"), ("CI_JOB_ID", $"{jobId}")];
        return scripts.RunAsync(string.Join('\n', lines), [.. variables, .. environment]);

        static IEnumerable<string> TextsOf(JsonNode? list) => (list?.AsArray() ?? []).Select(item => (string)item!);
    }
}
