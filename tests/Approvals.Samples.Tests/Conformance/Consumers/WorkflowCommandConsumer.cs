using Approvals.Testing;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class WorkflowCommandConsumer : Consumer
{
    public override string Name => "approvals workflow run";

    public override bool Resumes => true;

    public override bool ChangesOnRestart => true;

    public override bool WaitsForSiblings => true;

    public override bool AsksAgainAfterExpiry => true;

    public override bool WaitsOutOutages => true;

    public override async Task<Ending> RunAsync(Trial trial)
    {
        var file = Path.Combine(trial.Folder, "workflow.json");
        await File.WriteAllTextAsync(file, WorkflowLibraryConsumer.WorkflowOf(trial), trial.Stopping);
        var command = $"deploy=touch \"$MARKER\"{trial.Change}";
        return await trial.RunAsync(TestedPrograms.Cli, ["workflow", "run", file, "--run-id", "7", "--command", command]);
    }

    public override bool IsRefusal(Ending ending) => ending.ExitCode is 10 or 11 or 12 or 14;
}
