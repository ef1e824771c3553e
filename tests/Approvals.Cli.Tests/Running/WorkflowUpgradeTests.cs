using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>Runs that pass between this version and the CLI or server of 0.5.0.</summary>
[Trait("Tier", "System")]
public sealed class WorkflowUpgradeTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    private const string Line = "workflow run w.yaml --journal run.jsonl";

    private const string Files = """
        echo 1 | tee model.pt > values.yaml; echo 'echo deploy >> ran; echo deploying; flock hold true' > deploy.sh
        echo 'id: release
        jobs:
          - { id: train, type: sh, config: { run: echo train >> ran } }
          - { id: gate, type: approval, dependencies: [train], config: { title: Release, approvers: ["group:ops"] } }
          - { id: deploy, type: sh, dependencies: [gate], config: { run: sh deploy.sh model.pt } }' > w.yaml

        """;

    private readonly RunScripts scripts = new(service);

    private static string EarlierCli => Path.Combine(Path.GetDirectoryName(ReleasedServer.Of("0.5.0"))!, "cli", "approvals");

    public void Dispose() => scripts.Dispose();

    [Theory]
    [InlineData(true, false)]
    [InlineData(true, true)]
    [InlineData(false, false)]
    [InlineData(false, true)]
    public async Task Journal_of_the_other_version_asks_again_and_keeps_finished_jobs(bool isUpgrade, bool isDeploying)
    {
        await using var hold = new FileStream(scripts.Folder.PathOf("hold"), FileMode.Create, FileAccess.Write, FileShare.None);
        using var killed = scripts.Start($"{Files}exec {(isUpgrade ? EarlierCli : "approvals")} {Line}");
        var first = await Approver.IdInAsync(killed);
        if (isDeploying)
        {
            await scripts.Ann.ApproveAsync(first);
            await killed.SaysAsync("deploying");
        }

        killed.Send("KILL");
        await killed.EndAsync();

        using var resumed = scripts.Start($"{(isUpgrade ? "approvals" : EarlierCli)} {Line}");
        if (isUpgrade && isDeploying)
            await resumed.SaysAsync("an earlier attempt is still running");
        hold.Close();
        await scripts.Ann.ApproveAsync(await Approver.NextIdInAsync(resumed, first));

        (await resumed.EndAsync()).Exit.ShouldBe(0, resumed.Error);
        (await File.ReadAllTextAsync(scripts.Folder.PathOf("ran"))).ShouldBe(isDeploying ? "train\ndeploy\ndeploy\n" : "train\ndeploy\n");
    }

    [Theory]
    [InlineData("values.yaml", "false", true)]
    [InlineData("values.yaml", "true", true)]
    [InlineData("model.pt", "false", false)]
    [InlineData("model.pt", "true", false)]
    public async Task Pending_run_resumes_unless_more_is_pinned(string file, string ci, bool resumes)
    {
        const string Commit = "git init -q; git add .; git -c user.name=a -c user.email=a@example.com commit -qm first";
        var line = $"run --approver group:ops --idempotency-key {Guid.NewGuid()}";
        var pending = await scripts.RunAsync($"{Files}{Commit}; {EarlierCli} {line} --wait-for 1s -- cat {file}", ("CI", ci));

        var (run, id) = await scripts.ApproveAfterAsync($"approvals {line} -- cat {file}", "true", ("CI", ci));

        (run.Output, id == Approver.IdIn(pending.Error)).ShouldBe(("1\n", resumes), run.Error);
        (await scripts.RunAsync($"approvals {line} -- cat {file}", ("CI", ci))).Exit.ShouldBe(14);
    }

    [Fact]
    public async Task Older_server_gets_the_warning_in_the_description()
    {
        var older = new RealService { Assembly = ReleasedServer.Of("0.5.0") };
        await older.InitializeAsync();
        try
        {
            using var against = new RunScripts(older);
            using var shell = against.Start($"{Files}approvals {Line}");
            var first = await Approver.IdInAsync(shell);
            against.Folder.Write("model.pt", "2");
            await against.Ann.ApproveAsync(first);

            var second = await Approver.NextIdInAsync(shell, first);

            ((string)(await against.Ann.GetAsync(second))["description"]!).ShouldMatch(@"(?s)^\*\*These files changed.*model.pt.*# deploy");
            await against.Ann.ApproveAsync(second);
            (await shell.EndAsync()).Exit.ShouldBe(0, shell.Error);
        }
        finally
        {
            await older.DisposeAsync();
        }
    }
}
