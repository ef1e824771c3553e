using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class JenkinsConsumer : Consumer
{
    public override string Name => "Jenkins sample";

    public override bool Resumes => true;

    public override IReadOnlyList<string> Covers => ["samples/jenkins"];

    public override bool WaitsOutOutages => true;

    public override async Task<Ending> RunAsync(Trial trial)
    {
        trial.LinkScriptAs("deploy.sh");
        // One long poll, because a scenario holds a response for an unknown time. RepeatTests covers short polls.
        return await trial.EndOfAsync(await CiStep.JenkinsAsync(trial.Service, trial.Folder, trial.Name, environment: trial.Variables));
    }

    public override bool IsRefusal(Ending ending) => ending.ExitCode is 10 or 11 or 12 or 14;
}
