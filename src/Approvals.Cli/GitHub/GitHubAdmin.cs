using System.Net;
using Approvals.Channels.GitHub.Transport;
using Octokit;

namespace Approvals.Cli.GitHub;

/// <summary>Calls GitHub as the user who runs the command. Calls are sequential and wait for rate limits, because GitHub may ban clients that keep calling.</summary>
internal sealed class GitHubAdmin : IDisposable
{
    private const string DefaultUrl = "https://api.github.com";
    private const int PageSize = 100;

    /// <summary>GitHub asks for this delay between two write calls.</summary>
    private static readonly TimeSpan WriteInterval = TimeSpan.FromSeconds(1);

    private readonly Session session;
    private readonly TimeProvider time;
    private readonly HttpClient http;
    private readonly Uri root;
    private readonly string token;
    private bool hasWritten;

    /// <exception cref="UsageException">The token is missing, or the URL is invalid.</exception>
    public GitHubAdmin(Session session, TimeProvider time)
    {
        var url = session.Environment("GITHUB_API_URL") ?? DefaultUrl;
        if (!Uri.TryCreate(url.TrimEnd('/') + "/", UriKind.Absolute, out var parsed) || parsed.Scheme is not ("http" or "https"))
            throw new UsageException($"'{url}' is not an HTTP or HTTPS URL. Correct GITHUB_API_URL.");
        token = (session.Environment("GITHUB_TOKEN") ?? session.Environment("GH_TOKEN"))?.Trim() is { Length: > 0 } given
            ? given
            : throw new UsageException("Set GITHUB_TOKEN to a repository administrator's token, such as the output of 'gh auth token'.");
        // Octokit's error for an invalid header would print the token.
        if (!token.All(character => character is > ' ' and <= '~'))
            throw new UsageException("The GitHub token contains spaces or non-ASCII characters. Correct GITHUB_TOKEN or GH_TOKEN.");
        (this.session, this.time, root) = (session, time, parsed);
        http = new HttpClient(session.NewHandler(), disposeHandler: true);
    }

    public void Dispose() => http.Dispose();

    /// <summary>The names of an organization's repositories that are not archived.</summary>
    public async Task<IReadOnlyList<string>> RepositoriesAsync(string organization, CancellationToken cancellationToken)
    {
        var names = new List<string>();
        // One call per page, so that a rate limit does not restart the list.
        for (var page = 1; ; page++)
        {
            var options = new ApiOptions { StartPage = page, PageCount = 1, PageSize = PageSize };
            var found = await FindAsync(github => github.Repository.GetAllForOrg(Uri.EscapeDataString(organization), options), cancellationToken)
                ?? throw new InvalidOperationException($"The GitHub organization {organization} does not exist, or the token cannot access it.");
            names.AddRange(found.Where(repository => !repository.Archived).Select(repository => repository.Name));
            if (found.Count < PageSize)
                return names;
        }
    }

    /// <returns>Null if the resource does not exist or the token cannot access it.</returns>
    public Task<T?> GetAsync<T>(string path, CancellationToken cancellationToken)
        where T : class => FindAsync(async github => (await github.Connection.Get<T>(new Uri(path, UriKind.Relative), null, null, cancellationToken)).Body, cancellationToken);

    public async Task PostAsync(string path, object body, CancellationToken cancellationToken)
    {
        if (hasWritten)
            await Task.Delay(WriteInterval, time, cancellationToken);
        hasWritten = true;
        await CallAsync(github => github.Connection.Post(new Uri(path, UriKind.Relative), body, null, cancellationToken), cancellationToken);
    }

    private async Task<T?> FindAsync<T>(Func<IGitHubClient, Task<T>> call, CancellationToken cancellationToken)
        where T : class
    {
        try
        {
            return await CallAsync(call, cancellationToken);
        }
        catch (HttpRequestException missing) when (missing.StatusCode == HttpStatusCode.NotFound)
        {
            return null;
        }
    }

    /// <exception cref="HttpRequestException">GitHub rejected the call.</exception>
    private async Task<T> CallAsync<T>(Func<IGitHubClient, Task<T>> call, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                return await GitHubHandler.CallAsync(http, root, token, GitHubJson.Default, call, cancellationToken);
            }
            catch (ApiException error)
            {
                var delay = GitHubErrors.RateLimitDelayOf(error, time.GetUtcNow()) ?? throw new HttpRequestException(GitHubErrors.MessageOf(error), error, error.StatusCode);
                session.Terminal.Tell($"GitHub's rate limit was reached. Retrying in {Math.Ceiling(delay.TotalSeconds)} s.");
                await Task.Delay(delay, time, cancellationToken);
            }
        }
    }
}
