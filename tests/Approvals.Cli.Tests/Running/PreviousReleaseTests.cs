using System.Net.Http.Json;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>This CLI with the previous release's server, and that release's CLI with this server.</summary>
[Trait("Tier", "Release")]
public sealed class PreviousReleaseTests
{
    private const string Workflow = """
        {"id":"w","jobs":[{"id":"gate","type":"approval","config":{"title":"Deploy","approvers":["group:ops"],"concurrency":"shop"}},
          {"id":"deploy","type":"step","dependencies":["gate"],"config":{"run":"touch deployed"}}]}
        """;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Command_runs_once_and_a_workflow_succeeds(bool isServerPrevious)
    {
        var previousCli = Path.Combine(Path.GetDirectoryName(ReleasedServer.Previous)!, "cli", "approvals");
        var cli = isServerPrevious ? "approvals" : previousCli;
        var service = new RealService { Assembly = isServerPrevious ? ReleasedServer.Previous : TestedPrograms.Server };
        await service.InitializeAsync();
        try
        {
            using var scripts = new RunScripts(service);
            await RunCommandOnceAsync(scripts, cli);
            await RunWorkflowAsync(scripts, cli);
            if (isServerPrevious)
                await RollBackAsync(scripts);
        }
        finally
        {
            await service.DisposeAsync();
        }
    }

    [Theory]
    [InlineData("run --approver group:ops --idempotency-key build-7 -- true")]
    [InlineData("request --title Deploy --approver group:ops --idempotency-key build-7 --wait")]
    [InlineData("workflow run w.json --run-id build-7")]
    public async Task Request_that_the_previous_CLI_left_pending_needs_one_vote(string arguments)
    {
        (string, string)[] job = [("GITLAB_CI", "true"), ("CI_PIPELINE_URL", "https://gitlab.example.com/pipelines/7")];
        var previousCli = Path.Combine(Path.GetDirectoryName(ReleasedServer.Previous)!, "cli", "approvals");
        var service = new RealService();
        await service.InitializeAsync();
        try
        {
            using var scripts = new RunScripts(service);
            scripts.Folder.Write("w.json", Workflow);
            using var killed = scripts.Start($"exec {previousCli} {arguments}", job);
            var id = await Approver.IdInAsync(killed);
            killed.Send("KILL");
            await killed.EndAsync();

            var (resumed, resumedId) = await scripts.ApproveAfterAsync($"approvals {arguments}", "true", job);

            (resumed.Exit, resumedId).ShouldBe((0, id), resumed.Error);
        }
        finally
        {
            await service.DisposeAsync();
        }
    }

    [Fact]
    public async Task Pipeline_of_the_previous_CLI_works_before_and_after_its_policy_gains_an_environment()
    {
        var previousCli = Path.Combine(Path.GetDirectoryName(ReleasedServer.Previous)!, "cli", "approvals");
        var pipeline = $"{previousCli} run --policy deploy --concurrency shop-production -- echo deployed";
        var service = new RealService();
        await service.InitializeAsync();
        try
        {
            using var scripts = new RunScripts(service);
            await PutPolicyAsync(service, environment: null);
            var (before, _) = await scripts.ApproveAfterAsync(pipeline, "true");
            await PutPolicyAsync(service, "production");
            var (after, id) = await scripts.ApproveAfterAsync(pipeline, "true");

            (before.Exit, before.Output).ShouldBe((0, "deployed\n"), before.Error);
            (after.Exit, after.Output).ShouldBe((0, "deployed\n"), after.Error);
            var approval = await scripts.Ann.GetAsync(id);
            ((string?)approval["deployment"]!["service"], (string?)approval["result"]!["outcome"]).ShouldBe(("shop", "succeeded"));
        }
        finally
        {
            await service.DisposeAsync();
        }
    }

    private static async Task PutPolicyAsync(RealService service, string? environment)
    {
        using var http = new HttpClient { BaseAddress = new Uri(service.Url) };
        http.DefaultRequestHeaders.Authorization = new("Bearer", Tokens.Create("olga", ["operator"], []));
        using var saved = await http.PutAsJsonAsync("/api/policies/deploy", new { environment, approvers = (string[])["group:ops"] });
        saved.EnsureSuccessStatusCode();
    }

    private static async Task RunCommandOnceAsync(RunScripts scripts, string cli)
    {
        var command = $"{cli} run --approver group:ops --concurrency shop --idempotency-key build-7 -- echo deployed";

        var (first, id) = await scripts.ApproveAfterAsync(command, "true");

        (first.Exit, first.Output).ShouldBe((0, "deployed\n"), first.Error);
        (await scripts.RunAsync(command)).Exit.ShouldBe(ExitCodes.Expired);
        (await scripts.RunAsync($"{cli} show {id}")).Output.ShouldContain("succeeded");
        (await scripts.RunAsync($"{cli} status")).Output.ShouldContain(id[^8..]);
    }

    private static async Task RollBackAsync(RunScripts scripts)
    {
        const string Command = $"{RunScripts.Ask} --concurrency billing --rollback --path billing -- true";

        var (run, id) = await scripts.ApproveAfterAsync($"{GitHistory.Start}commit a billing; {Command}", "true");

        run.Exit.ShouldBe(0, run.Error);
        var approval = await scripts.Ann.GetAsync(id);
        ((string?)approval["source"]!["commits"]![0]!["subject"]).ShouldBe("a");
        ((bool)approval["rollback"]!, approval["source"]!["paths"]!.ToJsonString()).ShouldBe((true, """["billing"]"""));
    }

    private static async Task RunWorkflowAsync(RunScripts scripts, string cli)
    {
        scripts.Folder.Write("w.json", Workflow);

        var (run, _) = await scripts.ApproveAfterAsync($"{cli} workflow run w.json", "true");

        (run.Exit, File.Exists(scripts.Folder.PathOf("deployed"))).ShouldBe((0, true), run.Error);
    }
}
