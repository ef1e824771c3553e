using Octokit;

namespace Approvals.Channels.GitHub;

/// <summary>The GitHub REST API calls that the service needs. Endpoints that Octokit lacks go through its generic connection.</summary>
/// <remarks>All methods throw <see cref="GitHubException"/> when GitHub rejects the call.</remarks>
public sealed class GitHubApi(GitHubConnection connection, GitHubTokens tokens)
{
    /// <summary>The API root, with a trailing slash.</summary>
    public Uri Root => connection.Root;

    /// <summary>The GitHub App that the service authenticates as.</summary>
    public Task<AppDescription> AppAsync(CancellationToken cancellationToken) =>
        connection.CallAsync(tokens.OfApp(), async github => AppDescription.Of(await github.GitHubApps.GetCurrent()), cancellationToken);

    /// <summary>A workflow run; null if it was deleted.</summary>
    public async Task<WorkflowRun?> FindRunAsync(string repository, long run, CancellationToken cancellationToken)
    {
        try
        {
            return await CallAsync(repository, async (github, owner, name) => RunOf(await github.Actions.Workflows.Runs.Get(owner, name, run)), cancellationToken);
        }
        catch (GitHubException gone) when (gone.Status is 404 or 410)
        {
            return null;
        }
    }

    /// <summary>True while a job of the run waits for the environment's protection rules.</summary>
    public async Task<bool> IsWaitingAsync(string repository, long run, string environment, CancellationToken cancellationToken)
    {
        var url = new Uri($"repos/{repository}/actions/runs/{run}/pending_deployments", UriKind.Relative);
        try
        {
            var waiting = await CallAsync(repository, (github, _, _) => github.Connection.Get<IReadOnlyList<PendingDeployment>>(url, null, null, cancellationToken), cancellationToken);
            return waiting.Body.Any(pending => string.Equals(pending.Environment.Name, environment, StringComparison.OrdinalIgnoreCase));
        }
        catch (GitHubException gone) when (gone.Status is 404 or 410)
        {
            return false;
        }
    }

    /// <summary>Reviews a run that waits for this app's protection rule.</summary>
    public Task ReviewAsync(string repository, long run, DeploymentReview review, CancellationToken cancellationToken)
    {
        var url = new Uri($"repos/{repository}/actions/runs/{run}/deployment_protection_rule", UriKind.Relative);
        return CallAsync(repository, (github, _, _) => github.Connection.Post(url, review, null, cancellationToken), cancellationToken);
    }

    public Task StartWorkflowAsync(string repository, string workflow, WorkflowStart start, CancellationToken cancellationToken)
    {
        // Octokit's CreateDispatch encodes a space in the file name as a plus sign, which names a different file.
        var url = new Uri($"repos/{repository}/actions/workflows/{Uri.EscapeDataString(workflow)}/dispatches", UriKind.Relative);
        return CallAsync(repository, (github, _, _) => github.Connection.Post(url, start, null, cancellationToken), cancellationToken);
    }

    /// <summary>The latest statuses of a deployment, newest first.</summary>
    public async Task<IReadOnlyList<DeploymentState>> StatesAsync(string repository, long deployment, CancellationToken cancellationToken)
    {
        var firstPage = new ApiOptions { StartPage = 1, PageCount = 1 };
        var statuses = await CallAsync(repository, (github, owner, name) => github.Repository.Deployment.Status.GetAll(owner, name, deployment, firstPage), cancellationToken);
        return [.. statuses.Select(status => new DeploymentState(status.State.StringValue, status.Description, status.LogUrl))];
    }

    public Task ReportAsync(string repository, long deployment, DeploymentState state, CancellationToken cancellationToken)
    {
        var status = new NewDeploymentStatus(new StringEnum<Octokit.DeploymentState>(state.State).Value) { Description = state.Description, LogUrl = state.LogUrl };
        return CallAsync(repository, (github, owner, name) => github.Repository.Deployment.Status.Create(owner, name, deployment, status), cancellationToken);
    }

    /// <summary>One page of the webhook deliveries that failed since a given time, newest first, and the URL of the next page if there is one.</summary>
    /// <param name="page">Null for the first page.</param>
    public async Task<(IReadOnlyList<HookDelivery> Failed, Uri? Next)> FailedDeliveriesAsync(DateTimeOffset since, Uri? page, CancellationToken cancellationToken)
    {
        // GitHub's filter status=failure covers only 400-599. It omits redirects, which GitHub does not follow, so the list is filtered here.
        var url = page ?? new Uri("app/hook/deliveries?per_page=100", UriKind.Relative);
        var response = await connection.CallAsync(tokens.OfApp(), github => github.Connection.Get<IReadOnlyList<HookDelivery>>(url, null, null, cancellationToken), cancellationToken);
        var next = response.Body.Any(attempt => attempt.DeliveredAt < since) ? null : response.HttpResponse.ApiInfo.GetNextPageUrl();
        return (response.Body.Where(attempt => attempt.HasFailed && attempt.DeliveredAt >= since).ToList(), next is not null && Root.IsBaseOf(next) ? next : null);
    }

    /// <summary>A webhook delivery with its payload.</summary>
    public async Task<HookDelivery> DeliveryAsync(long id, CancellationToken cancellationToken)
    {
        var url = new Uri($"app/hook/deliveries/{id}", UriKind.Relative);
        return (await connection.CallAsync(tokens.OfApp(), github => github.Connection.Get<HookDelivery>(url, null, null, cancellationToken), cancellationToken)).Body;
    }

    /// <param name="call">Receives the client, the repository's owner and the repository's name.</param>
    private async Task<T> CallAsync<T>(string repository, Func<IGitHubClient, string, string, Task<T>> call, CancellationToken cancellationToken)
    {
        var (owner, name) = GitHubTokens.Split(repository);
        try
        {
            return await connection.CallAsync(await tokens.OfRepositoryAsync(repository, cancellationToken), github => call(github, owner, name), cancellationToken);
        }
        catch (GitHubException refused) when (refused.Status is 401 or 404)
        {
            // GitHub also returns 404 for a repository that was removed from the installation, so a 404 is trusted only with a new token.
            tokens.Discard(repository);
            return await connection.CallAsync(await tokens.OfRepositoryAsync(repository, cancellationToken), github => call(github, owner, name), cancellationToken);
        }
    }

    private static WorkflowRun RunOf(Octokit.WorkflowRun run) => run is { HeadSha: { } sha, HtmlUrl: { } url, Repository.HtmlUrl: { } repository }
        ? new WorkflowRun(run.Id, sha, url, new WorkflowRun.Repo(repository))
        {
            HeadBranch = run.HeadBranch,
            Status = run.Status.StringValue,
            RunStartedAt = run.RunStartedAt == default ? null : run.RunStartedAt,
            Event = run.Event,
            Path = run.Path,
            DisplayTitle = run.DisplayTitle,
            Actor = AccountOf(run.Actor),
            TriggeringActor = AccountOf(run.TriggeringActor),
            HeadCommit = run.HeadCommit is { Message: { } message } commit ? new WorkflowRun.Commit(message, commit.Author is { } author ? new WorkflowRun.Author(author.Name) : null) : null,
            PullRequests = run.PullRequests?.Select(request => new WorkflowRun.PullRequest(request.Number)).ToList(),
        }
        : throw new FormatException("the workflow run has no commit, URL or repository.");

    private static WorkflowRun.Account? AccountOf(User? user) => user is { Login: { } login } ? new WorkflowRun.Account(login, user.Type?.ToString()) : null;
}
