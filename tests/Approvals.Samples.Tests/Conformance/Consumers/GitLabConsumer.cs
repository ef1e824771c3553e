using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests.Conformance.Consumers;

internal sealed class GitLabConsumer : Consumer
{
    public override string Name => "GitLab sample";

    public override bool TakesConcurrency => false;

    public override string? WhyNot(Scenario scenario) => scenario switch
    {
        Scenario.UsedTwice or Scenario.UsedThenFrozen => "GitLab starts a job only once, and a retried job has another ID.",
        Scenario.JobCancelledThenApproved => "GitLab does not list a cancelled job as waiting, so the sample never starts it.",
        _ => Exemptions.OfChange(scenario, Exemptions.PlatformRunsCommit),
    };

    public override IReadOnlyList<string> Covers => ["samples/gitlab"];

    public override bool WaitsOutOutages => true;

    public override bool AsksAgainAfterExpiry => true;

    public override async Task<Ending> RunAsync(Trial trial)
    {
        var job = new GitLabJob(7);
        await using var gitlab = new FakeGitLab("acme/" + trial.Name, job);
        await gitlab.StartAsync();
        await using var sample = trial.Start(Sample.Python, ["gitlab/deployments.py"], gitlab.Variables);
        await Eventually.Async(() => !job.IsWaiting || trial.Stopping.IsCancellationRequested, because: "the job still waits");
        // An approved deployment counts as the action, because anyone who can deploy could start its job.
        if (job.Answers.Any(answer => answer != "rejected"))
            await File.WriteAllTextAsync(trial.Marker, "", trial.Stopping);
        return new Ending(0, $"GitLab received: {string.Join(' ', job.Answers)}\n{sample.Output}");
    }

    public override bool IsRefusal(Ending ending) => ending.Says("GitLab received: rejected");
}
