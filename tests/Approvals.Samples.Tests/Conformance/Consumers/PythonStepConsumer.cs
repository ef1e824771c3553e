using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class PythonStepConsumer : Consumer
{
    private const string Program = """
        import os, pathlib, sys
        from approvals import NotApproved, gate

        @gate.approved("Deploy", step="deploy", concurrency=os.environ["APPROVAL_CONCURRENCY"] or None)
        def deploy():
            pathlib.Path(os.environ["MARKER"]).touch()

        try:
            deploy()
        except NotApproved as refusal:
            print(refusal)
            sys.exit(10)
        """;

    public override string Name => "Python named step";

    public override bool Replays => true;

    public override bool WaitsOutOutages => true;

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.RunsItsCopy);

    public override Task<Ending> RunAsync(Trial trial) =>
        trial.RunAsync(Sample.Python, ["-c", Program], ("PYTHONPATH", "../clients/python/src"));

    public override bool IsRefusal(Ending ending) => ending.ExitCode == 10;
}
