using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class JenkinsConsumer : Consumer
{
    private const int Pending = 13;

    public override string Name => "Jenkins sample";

    public override bool Resumes => true;

    public override IReadOnlyList<string> Covers => ["samples/jenkins"];

    public override bool IsSystemTier => true;

    public override bool WaitsOutOutages => true;

    public override async Task<Ending> RunAsync(Trial trial)
    {
        using var workspace = new JenkinsWorkspace();
        await File.WriteAllTextAsync(Path.Combine(workspace.Folder, "deploy.sh"), "#!/bin/sh\ntouch \"$MARKER\"\n", trial.Stopping);
        // The pipeline's waitUntil repeats the step while the request is pending.
        (string, string)[] variables = [.. trial.Variables, ("APPROVAL_FILES", trial.Script)];
        while (true)
        {
            var step = await CiStep.JenkinsAsync(trial.Service, workspace.Folder, trial.Name, look: "once", environment: variables);
            var ending = await trial.EndOfAsync(step);
            if (ending.ExitCode != Pending || trial.IsJobCancelled)
                return ending;
        }
    }

    public override bool IsRefusal(Ending ending) => ShellConsumer.ScriptRefused(ending);
}
