using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class PythonAsyncDecoratorConsumer : Consumer
{
    public override string Name => "Python async decorator";

    public override bool Resumes => true;

    public override IReadOnlyList<string> Covers => ["approvals"];

    public override bool WaitsOutOutages => true;

    public override Task<Ending> RunAsync(Trial trial) =>
        trial.RunAsync(Sample.Python, ["../clients/python/tests/conformance.py", "decorator"], ("PYTHONPATH", "../clients/python/src"));

    public override bool IsRefusal(Ending ending) => ending.ExitCode == 10;
}
