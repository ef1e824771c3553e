using System.Globalization;
using System.Text.Json;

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
        var sent = JsonSerializer.Deserialize(body, GitHubJson.Default.GitHubPayload);
        return (name, sent) switch
        {
            ("deployment_protection_rule", { Action: "requested", Repository: { } repository, Environment: { } environment, DeploymentCallbackUrl: { } answerTo }) =>
                new RuleRequested(repository.FullName, environment, RunIn(answerTo, api)),
            ("workflow_run", { Action: "completed", Repository: { } repository, WorkflowRun: { } run }) => new RunEnded(repository.FullName, run.Id),
            ("deployment", { Action: "created", Repository: { DefaultBranch: { } branch, HtmlUrl: { } page } repository, Deployment: { Environment: { } environment, Task: { } task, Sha: { } commit } made })
                when task.EndsWith(".yml", StringComparison.Ordinal) || task.EndsWith(".yaml", StringComparison.Ordinal) =>
                new DeploymentCreated(repository.FullName)
                {
                    Deployment = made.Id,
                    Environment = environment,
                    Workflow = task,
                    Branch = branch,
                    Commit = commit,
                    Page = page,
                    Creator = made.Creator is { Type: "User", Login: var login } ? login : null,
                    Run = RunIn(made.Payload),
                },
            (_, { Action: not null, Repository: not null }) => null,
            _ => throw new JsonException("The event has no action or no repository."),
        };
    }

    /// <summary>The answer goes to <c>…/actions/runs/ID/deployment_protection_rule</c>, and the event names the run only there.</summary>
    private static long RunIn(Uri answerTo, Uri api) =>
        api.IsBaseOf(answerTo) && answerTo.Segments is [.., "runs/", var run, "deployment_protection_rule"] && long.TryParse(run.TrimEnd('/'), NumberStyles.None, CultureInfo.InvariantCulture, out var id)
            ? id
            : throw new JsonException("The address for the answer is not one of this GitHub.");

    private static long? RunIn(JsonElement payload) =>
        payload.ValueKind == JsonValueKind.Object && payload.TryGetProperty("run", out var run) && long.TryParse(run.ToString(), NumberStyles.None, CultureInfo.InvariantCulture, out var id)
            ? id
            : null;
}
