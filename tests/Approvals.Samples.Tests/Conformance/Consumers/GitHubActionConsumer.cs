using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class GitHubActionConsumer : Consumer
{
    public override string Name => "GitHub Actions sample";

    public override bool Resumes => true;

    public override IReadOnlyList<string> Covers => ["samples/github-actions"];

    public override bool WaitsOutOutages => true;

    public override async Task<Ending> RunAsync(Trial trial)
    {
        var step = await CiStep.GitHubAsync(trial.Service, trial.Name, environment: [.. trial.Variables, ("APPROVAL_FILES", trial.Script)]);
        var ending = await trial.EndOfAsync(step);
        // GitHub runs the next step of a job only if this one has succeeded.
        if (ending.ExitCode == 0)
            await File.WriteAllTextAsync(trial.Marker, "", trial.Stopping);
        return ending;
    }

    public override bool IsRefusal(Ending ending) => ending.ExitCode is 10 or 11 or 12 or 14;
}
