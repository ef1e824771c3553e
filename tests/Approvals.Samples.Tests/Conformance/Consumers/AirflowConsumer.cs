using System.Text.Json;
using Approvals.Testing;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class AirflowConsumer : Consumer
{
    public override string Name => "Airflow operator and sample";

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.RunsItsCopy);

    public override IReadOnlyList<string> Covers => ["approvals.airflow", "samples/airflow"];

    public override bool NeedsEngine => true;

    public override bool AsksAgainAfterExpiry => true;

    public override bool WaitsOutOutages => true;

    public override async Task<Ending> RunAsync(Trial trial)
    {
        var python = Path.Combine(Path.GetDirectoryName(CondaPrograms.PathOf("airflow"))!, "python");
        var connection = JsonSerializer.Serialize(new { conn_type = "generic", host = trial.Url, password = trial.Token });
        var ending = await trial.RunAsync(
            python,
            ["../tests/Approvals.Samples.Tests/RealPrograms/airflow_task.py", "airflow/approval_dag.py"],
            ("PYTHONPATH", "../clients/python/src"),
            ("AIRFLOW_HOME", trial.Folder),
            ("AIRFLOW_CONN_APPROVALS", connection));
        return await PrintedAction.MarkAsync(trial, ending, "deploying approved request");
    }

    public override bool IsRefusal(Ending ending) => ending.ExitCode == 10;
}
