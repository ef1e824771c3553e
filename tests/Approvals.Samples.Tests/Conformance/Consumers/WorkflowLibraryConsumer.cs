using System.Text.Json;
using Approvals.Client.Workflows;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class WorkflowLibraryConsumer : Consumer
{
    public override string Name => "Workflow runner (.NET client)";

    public override bool Resumes => true;

    public override bool ChangesOnRestart => true;

    public override bool WaitsForSiblings => true;

    public override bool AsksAgainAfterExpiry => true;

    public override bool WaitsOutOutages => true;

    /// <summary>A workflow whose deployment depends on the first approval only indirectly.</summary>
    public static string WorkflowOf(Trial trial)
    {
        string[] gate = ["gate"];
        string[] second = ["second"];
        object[] jobs =
        [
            new { id = "gate", type = "approval", config = new { title = trial.Name, concurrency = trial.Concurrency } },
            trial.HasSibling
                ? new { id = "second", type = "approval", dependencies = gate, config = new { title = Trial.Sibling } }
                : new { id = "second", type = "noop", dependencies = gate },
            new { id = "deploy", type = "deploy", dependencies = second },
        ];
        return JsonSerializer.Serialize(new { id = trial.Name, jobs });
    }

    public override async Task<Ending> RunAsync(Trial trial)
    {
        using var http = new HttpClient { BaseAddress = new Uri(trial.Url) };
        var orchestrator = new WorkflowOrchestrator(new WorkflowOptions { Progress = null });
        orchestrator.RegisterHandler("approval", new ApprovalJobHandler(DotNetClientConsumer.ClientOf(http, trial)));
        orchestrator.RegisterHandler("noop", (_, _) => Task.FromResult(JobResult.Success()));
        orchestrator.RegisterHandler("deploy", new CommandJobHandler("sh", "-c", $"touch '{trial.Marker}'{trial.Change}"));
        var result = await orchestrator.ExecuteAsync(Workflow.Parse(WorkflowOf(trial)), "7", trial.Stopping);
        return new Ending(result.Succeeded ? 0 : 1, result.Jobs["gate"].Reason ?? "");
    }

    public override bool IsRefusal(Ending ending) =>
        ending.Says("The request was ") || ending.Says("The approval was revoked") || ending.Says("A newer request");
}
