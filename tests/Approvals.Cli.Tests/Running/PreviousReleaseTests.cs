using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>This CLI with the previous release's server, and that release's CLI with this server.</summary>
[Trait("Tier", "System")]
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
        var service = new RealService { Assembly = isServerPrevious ? ReleasedServer.Previous : Built.Host };
        await service.InitializeAsync();
        try
        {
            using var scripts = new RunScripts(service);
            await RunCommandOnceAsync(scripts, cli);
            await RunWorkflowAsync(scripts, cli);
        }
        finally
        {
            await service.DisposeAsync();
        }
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

    private static async Task RunWorkflowAsync(RunScripts scripts, string cli)
    {
        scripts.Folder.Write("w.json", Workflow);

        var (run, _) = await scripts.ApproveAfterAsync($"{cli} workflow run w.json", "true");

        (run.Exit, File.Exists(scripts.Folder.PathOf("deployed"))).ShouldBe((0, true), run.Error);
    }
}
