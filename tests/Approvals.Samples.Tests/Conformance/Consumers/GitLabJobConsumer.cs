using Approvals.Samples.Tests.Ci;
using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class GitLabJobConsumer : Consumer
{
    public override string Name => "GitLab sample that waits in a job";

    public override IReadOnlyList<string> Covers => ["samples/gitlab"];

    public override bool WaitsOutOutages => true;

    public override async Task<Ending> RunAsync(Trial trial)
    {
        trial.LinkScriptAs("deploy.sh");
        var job = await CiStep.GitLabAsync(trial.Service, trial.Folder, _ => trial.Token, [.. CiPlatforms.GitLab, .. trial.Variables]);
        return await trial.EndOfAsync(job);
    }

    public override bool IsRefusal(Ending ending) => ending.ExitCode is 10 or 11 or 12 or 14;
}
