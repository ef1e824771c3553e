using System.Globalization;
using System.Text.Json;
using Octokit.Webhooks.Events.Deployment;
using Octokit.Webhooks.Events.DeploymentProtectionRule;
using Octokit.Webhooks.Events.WorkflowRun;

namespace Approvals.Channels.GitHub;

/// <summary>What happened at GitHub and concerns approvals.</summary>
/// <param name="Repository">Such as <c>acme/checkout</c>.</param>
public abstract record GitHubEvent(string Repository)
{
    /// <summary>A job waits until the app answers for its environment.</summary>
    public sealed record RuleRequested(string Repository, string Environment, long Run) : GitHubEvent(Repository);

    /// <summary>All jobs of a run have ended.</summary>
    public sealed record RunEnded(string Repository, long Run) : GitHubEvent(Repository);

    /// <summary>Somebody created a deployment that names the workflow which carries it out.</summary>
    public sealed record DeploymentCreated(string Repository) : GitHubEvent(Repository)
    {
        public required long Deployment { get; init; }

        public required string Environment { get; init; }

        /// <summary>The file of the workflow, such as <c>deploy.yml</c>.</summary>
        public required string Workflow { get; init; }

        /// <summary>The default branch of the repository.</summary>
        public required string Branch { get; init; }

        public required string Commit { get; init; }

        /// <summary>The address of the repository for people.</summary>
        public required string Page { get; init; }

        /// <summary>The person who created it; null for a program.</summary>
        public required string? Creator { get; init; }

        /// <summary>The run that created it, as it says; null if it does not.</summary>
        public required long? Run { get; init; }
    }

    /// <summary>False for an event that never concerns approvals.</summary>
    /// <param name="name">The header <c>X-GitHub-Event</c>.</param>
    public static bool IsKnown(string? name) => name is "deployment_protection_rule" or "workflow_run" or "deployment";

    /// <summary>Reads an event as GitHub sends it.</summary>
    /// <param name="name">As for <see cref="IsKnown"/>.</param>
    /// <param name="api">The root of the API, with a slash at its end.</param>
    /// <returns>Null for an event that concerns no approval.</returns>
    /// <exception cref="JsonException">The body is not what GitHub documents.</exception>
    public static GitHubEvent? Read(string? name, ReadOnlySpan<byte> body, Uri api)
    {
        if (!IsKnown(name))
            return null;
        if (WebhookPayloads.ReadEnvelope(body) is not { Action: { } action, Repository.FullName: { } repository })
            throw new JsonException("The event has no action or no repository.");
        return (name, action) switch
        {
            ("deployment_protection_rule", DeploymentProtectionRuleActionValue.Requested)
                when WebhookPayloads.Read<DeploymentProtectionRuleRequestedEvent>(body) is { Environment: { } environment, DeploymentCallbackUrl: { } callback } =>
                new RuleRequested(repository, environment, RunIn(callback, api)),
            ("workflow_run", WorkflowRunActionValue.Completed) when WebhookPayloads.Read<WorkflowRunCompletedEvent>(body) is { WorkflowRun: { } run } => new RunEnded(repository, run.Id),
            ("deployment", DeploymentActionValue.Created) => DeploymentIn(WebhookPayloads.Read<DeploymentCreatedEvent>(body)),
            _ => null,
        };
    }

    /// <returns>Null for a deployment whose task is not a workflow file.</returns>
    private static DeploymentCreated? DeploymentIn(DeploymentCreatedEvent sent) =>
        sent is { Repository: { DefaultBranch: { } branch, HtmlUrl: { } page } repository, Deployment: { Environment: { } environment, Task: { } task, Sha: { } commit } deployment }
        && (task.EndsWith(".yml", StringComparison.Ordinal) || task.EndsWith(".yaml", StringComparison.Ordinal))
            ? new DeploymentCreated(repository.FullName)
            {
                Deployment = deployment.Id,
                Environment = environment,
                Workflow = task,
                Branch = branch,
                Commit = commit,
                Page = page,
                Creator = deployment.Creator is { Type.StringValue: "User", Login: var login } ? login : null,
                Run = RunIn(deployment.Payload.GetValueOrDefault()),
            }
            : null;

    /// <summary>The event names the run only in its callback URL, <c>…/actions/runs/ID/deployment_protection_rule</c>.</summary>
    private static long RunIn(string callback, Uri api) =>
        Uri.TryCreate(callback, UriKind.Absolute, out var url) && api.IsBaseOf(url) && url.Segments is [.., "runs/", var run, "deployment_protection_rule"]
        && long.TryParse(run.TrimEnd('/'), NumberStyles.None, CultureInfo.InvariantCulture, out var id)
            ? id
            : throw new JsonException("The callback URL does not name a workflow run on the configured GitHub server.");

    private static long? RunIn(JsonElement payload) =>
        payload.ValueKind == JsonValueKind.Object && payload.TryGetProperty("run", out var run) && long.TryParse(run.ToString(), NumberStyles.None, CultureInfo.InvariantCulture, out var id)
            ? id
            : null;
}
