using Approvals.Samples.Tests.Agents;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class RequestWaitConsumer : Consumer
{
    public override string Name => "approvals request --wait";

    public override bool IsSystemTier => true;

    public override bool WaitsOutOutages => true;

    public override Task<Ending> RunAsync(Trial trial) =>
        trial.RunAsync("sh", ["-c", """dotnet "$0" request --title "$1" --wait && touch "$MARKER" """, Tool.Assembly, trial.Name]);

    public override bool IsRefusal(Ending ending) => ending.ExitCode is 10 or 11 or 12 or 14;
}
