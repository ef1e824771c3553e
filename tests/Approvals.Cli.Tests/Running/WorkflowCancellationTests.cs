using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

[Trait("Tier", "Release")]
public sealed class WorkflowCancellationTests : IClassFixture<RealService>, IDisposable
{
    private const string Command = "approvals workflow run w.json --journal run.jsonl";

    private readonly RunScripts scripts;

    public WorkflowCancellationTests(RealService service)
    {
        scripts = new RunScripts(service);
        scripts.Folder.Write("w.json", """
            {"id":"w","jobs":[{"id":"gate","type":"approval","config":{"title":"Deploy","approvers":["group:ops"]}},
              {"id":"deploy","type":"deploy","dependencies":["gate"],"config":{"run":"echo deployed"}}]}
            """);
    }

    public void Dispose() => scripts.Dispose();

    [Theory]
    [InlineData("true", "", "cancelled")]
    [InlineData("true", "--run-id 7", "pending")]
    [InlineData("false", "", "pending")]
    public async Task Signal_cancels_the_request_only_of_an_unnamed_run_in_CI(string ci, string option, string status)
    {
        using var shell = scripts.Start($"exec {Command} {option}", ("CI", ci));
        var id = await Approver.IdInAsync(shell);

        shell.Send("TERM");

        (await shell.EndAsync()).Exit.ShouldBe(143, shell.Error);
        ((string?)(await scripts.Ann.GetAsync(id))["status"]).ShouldBe(status);
        var (resumed, next) = await scripts.ApproveAfterAsync($"exec {Command} {option}", "true", ("CI", ci));
        (resumed.Exit, next == id).ShouldBe((0, status == "pending"), resumed.Error);
    }

    [Theory]
    [InlineData("INT")]
    [InlineData("KILL")]
    public async Task Signal_to_the_shell_of_a_CI_step_cancels_the_request(string signal)
    {
        scripts.Folder.Write("step.sh", $"{Command}\n");
        using var shell = scripts.Start("exec env --default-signal bash -e step.sh", ("CI", "true"));
        var id = await Approver.IdInAsync(shell);

        shell.Send(signal);

        (await shell.EndAsync()).Error.ShouldContain("The CI job was cancelled.");
        shell.Error.ShouldNotContain("deployed");
        ((string?)(await scripts.Ann.GetAsync(id))["status"]).ShouldBe("cancelled");
    }
}
