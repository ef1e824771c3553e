using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Approvals.Channels.Formatting;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;

namespace Approvals.Channels.GitHub;

/// <summary>
/// A deployment that people are asked about. It is the context of the request, so it has what they want to know, with links, and what the answer to GitHub
/// needs.
/// </summary>
/// <param name="Repository">Such as <c>acme/checkout</c>.</param>
/// <param name="Commit">The address of the commit.</param>
/// <param name="Sha">The id of the commit.</param>
public sealed record GitHubDeployment(string Repository, string Environment, string Commit, string Sha)
{
    /// <summary>In characters. More of a commit's message is on its page.</summary>
    private const int LongestChange = 4_000;

    private const string Requesters = "github/";

    /// <summary>The run's title on GitHub.</summary>
    public string? RunTitle { get; init; }

    /// <summary>The workflow file of the run that waits.</summary>
    public string? WorkflowFile { get; init; }

    /// <summary>The event that started the run that waits.</summary>
    public string? Event { get; init; }

    /// <summary>The message of the commit.</summary>
    public string? Change { get; init; }

    public string? Author { get; init; }

    public string? Branch { get; init; }

    /// <summary>The address of the pull request from which the run comes.</summary>
    public string? PullRequest { get; init; }

    /// <summary>The address of the run that waits or that asked.</summary>
    public string? Run { get; init; }

    /// <summary>A name at GitHub.</summary>
    public string? StartedBy { get; init; }

    /// <summary>The file of the workflow that an approval starts; null where a run waits.</summary>
    public string? Workflow { get; init; }

    /// <summary>The branch from which the file of the workflow is taken.</summary>
    public string? WorkflowBranch { get; init; }

    /// <summary>The id of the deployment that names the workflow.</summary>
    public long? Deployment { get; init; }

    /// <summary>
    /// Who asks: <c>service:github/ENVIRONMENT/OWNER/REPOSITORY</c>, so that policies can name one deployment or many. Null if the name of the environment cannot be
    /// part of it.
    /// </summary>
    [JsonIgnore]
    public Principal? Requester =>
        Principal.TryParse($"service:{Requesters}{Environment.Replace("/", "%2F", StringComparison.Ordinal)}/{Repository}", out var requester) ? requester : null;

    /// <summary>The ID at the end of the run's URL.</summary>
    [JsonIgnore]
    public long? RunId => Run is not null && long.TryParse(Run.AsSpan(Run.LastIndexOf('/') + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var id) ? id : null;

    /// <summary>False if the commit message would misrepresent the run, as it does for a manual run from a branch tip.</summary>
    [JsonIgnore]
    public bool IsDescribedByCommit => RunTitle is null || (Event == "push" && Change?.StartsWith(RunTitle, StringComparison.Ordinal) == true);

    /// <summary>The deployment of a run.</summary>
    public static GitHubDeployment Of(WorkflowRun run, string repository, string environment) =>
        new(repository, environment, $"{run.Repository.HtmlUrl}/commit/{run.HeadSha}", run.HeadSha)
        {
            RunTitle = run.DisplayTitle is { Length: > 0 } title ? TextLimit.Cut(title, LongestChange) : null,
            WorkflowFile = run.Path,
            Event = run.Event,
            Change = run.HeadCommit is { Message: var message } ? TextLimit.Cut(message, LongestChange) : null,
            Author = run.HeadCommit?.Author?.Name,
            Branch = run.HeadBranch,
            PullRequest = run.PullRequests is [var request, ..] ? string.Create(CultureInfo.InvariantCulture, $"{run.Repository.HtmlUrl}/pull/{request.Number}") : null,
            Run = run.HtmlUrl,
            StartedBy = run.TriggeringActor?.Login,
        };

    /// <summary>The deployment that an approval is about; null if its context was erased.</summary>
    public static GitHubDeployment? Of(Approval approval)
    {
        try
        {
            return JsonSerializer.Deserialize(approval.Request.Context.Text, DeploymentJson.Default.GitHubDeployment);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>The repository for whose deployments this service asks; null for every other recipient.</summary>
    public static string? RepositoryOf(Principal? requester) =>
        requester is { Kind: PrincipalKind.Service } && requester.Name.StartsWith(Requesters, StringComparison.Ordinal) && requester.Name.Split('/') is [_, _, var owner, var name]
            ? $"{owner}/{name}"
            : null;

    public RawJson ToContext() => new(JsonSerializer.Serialize(this, DeploymentJson.Readable.GitHubDeployment));
}

[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull, RespectRequiredConstructorParameters = true, RespectNullableAnnotations = true)]
[JsonSerializable(typeof(GitHubDeployment))]
internal sealed partial class DeploymentJson : JsonSerializerContext
{
    /// <summary>Writes letters as they are, because people read the context.</summary>
    public static DeploymentJson Readable => Holder.Instance;

    // In its own class, because the order of static initialisers across the generated parts is not defined.
    private static class Holder
    {
        public static readonly DeploymentJson Instance = new(new JsonSerializerOptions(Default.Options) { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping });
    }
}
