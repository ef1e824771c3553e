namespace Approvals.Channels.GitHub;

/// <summary>A bearer token, and the installation whose rate limit its calls use.</summary>
/// <param name="installation">The installation ID, or <see cref="App"/>.</param>
internal sealed class GitHubCredential(string token, long installation)
{
    /// <summary>Stands for the app itself, which has a separate rate limit.</summary>
    public const long App = 0;

    public string Token => token;

    public long Installation => installation;
}
