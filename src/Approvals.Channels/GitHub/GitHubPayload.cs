using System.Text.Json;

namespace Approvals.Channels.GitHub;

/// <summary>The parts of GitHub's events that the service reads. Which ones are there depends on the event.</summary>
internal sealed record GitHubPayload
{
    public string? Action { get; init; }

    public string? Environment { get; init; }

    public Uri? DeploymentCallbackUrl { get; init; }

    public NewDeployment? Deployment { get; init; }

    public Source? Repository { get; init; }

    public EndedRun? WorkflowRun { get; init; }

    internal sealed record NewDeployment(long Id)
    {
        public string? Environment { get; init; }

        public string? Task { get; init; }

        public string? Sha { get; init; }

        public WorkflowRun.Account? Creator { get; init; }

        /// <summary>What the creator of the deployment added, in any form.</summary>
        public JsonElement Payload { get; init; }
    }

    internal sealed record Source(string FullName, string? HtmlUrl, string? DefaultBranch);

    internal sealed record EndedRun(long Id);
}
