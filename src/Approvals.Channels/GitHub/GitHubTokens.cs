using System.Security.Cryptography;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;
using Octokit;

namespace Approvals.Channels.GitHub;

/// <summary>The tokens of the app: the one that it makes of its key, and those that GitHub gives it for each installation.</summary>
public sealed class GitHubTokens(GitHubConnection connection, GitHubOptions options, IMemoryCache cache, TimeProvider time)
{
    /// <summary>GitHub takes at most ten minutes, and its clock may be behind ours.</summary>
    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(8);

    private static readonly TimeSpan ClockDifference = TimeSpan.FromMinutes(1);

    /// <summary>A token is not used in the last minutes of its hour, because a call takes time and clocks differ.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromMinutes(5);

    private static readonly MemoryCacheEntryOptions WhileUsed = new() { SlidingExpiration = TimeSpan.FromDays(1), Size = 1 };

    private readonly Lazy<SigningCredentials> key = new(() => new SigningCredentials(new RsaSecurityKey(KeyOf(options.PrivateKey!)), SecurityAlgorithms.RsaSha256));

    /// <summary>The token with which the app speaks for itself.</summary>
    internal GitHubCredential OfApp()
    {
        var now = time.GetUtcNow().UtcDateTime;
        var token = new JsonWebTokenHandler { SetDefaultTimesOnTokenCreation = false }.CreateToken(new SecurityTokenDescriptor
        {
            Issuer = options.AppId,
            IssuedAt = now - ClockDifference,
            Expires = now + Lifetime,
            SigningCredentials = key.Value,
        });
        return new GitHubCredential(token, GitHubCredential.App);
    }

    /// <summary>The token for a repository, which is that of the installation to which it belongs.</summary>
    /// <exception cref="GitHubException">The app is not installed there, or GitHub does not take its key. Never 404.</exception>
    internal async Task<GitHubCredential> OfRepositoryAsync(string repository, CancellationToken cancellationToken) =>
        // Because an app that was installed anew has another installation, we look once more.
        await FindTokenAsync(repository, cancellationToken) ?? await FindTokenAsync(repository, cancellationToken)
        // Because 404 would say that the run is gone, we say what a missing permission says: this too is for an operator to correct.
        ?? throw new GitHubException(403, $"The GitHub App is not installed for {repository}.", isRateLimited: false, retryAfter: null);

    /// <summary>Forgets what GitHub does not take any more, because the app was installed anew or the token was revoked.</summary>
    public void Discard(string repository)
    {
        if (cache.TryGetValue(InstallationKey(repository), out long installation))
            cache.Remove(TokenKey(installation));
        cache.Remove(InstallationKey(repository));
    }

    /// <summary>Splits a full name such as <c>acme/checkout</c>.</summary>
    internal static (string Owner, string Name) Split(string repository) => repository.Split('/') is [{ Length: > 0 } owner, { Length: > 0 } name]
        ? (owner, name)
        : throw new GitHubException(400, $"'{repository}' is not a repository name of the form OWNER/NAME.", isRateLimited: false, retryAfter: null);

    /// <summary>Because GitHub ignores the case of a repository's name, we do too.</summary>
    private static (string Owner, string Repository) InstallationKey(string repository) => (nameof(GitHubTokens), repository.ToUpperInvariant());

    private static (string Owner, long Installation) TokenKey(long installation) => (nameof(GitHubTokens), installation);

    /// <returns>Null when GitHub knows no installation for the repository, or not the one that it had.</returns>
    private async Task<GitHubCredential?> FindTokenAsync(string repository, CancellationToken cancellationToken)
    {
        try
        {
            if (!cache.TryGetValue(InstallationKey(repository), out long installation))
            {
                var (owner, name) = Split(repository);
                var found = await connection.CallAsync(OfApp(), github => github.GitHubApps.GetRepositoryInstallationForCurrent(owner, name), cancellationToken);
                installation = cache.Set(InstallationKey(repository), found.Id, WhileUsed);
            }

            if (cache.Get<AccessToken>(TokenKey(installation)) is { } token && token.ExpiresAt > time.GetUtcNow() + Margin)
                return new GitHubCredential(token.Token, installation);
            var created = await connection.CallAsync(OfApp(), github => github.GitHubApps.CreateInstallationToken(installation), cancellationToken);
            if (string.IsNullOrEmpty(created.Token))
                throw new GitHubException(502, "GitHub's response contains no installation token.", isRateLimited: false, retryAfter: null);
            return new GitHubCredential(cache.Set(TokenKey(installation), created, WhileUsed).Token, installation);
        }
        catch (GitHubException absent) when (absent.Status == 404)
        {
            Discard(repository);
            return null;
        }
    }

    /// <exception cref="ArgumentException">The text is not an RSA key in PEM.</exception>
    /// <exception cref="CryptographicException">The key is damaged.</exception>
    public static RSA KeyOf(string pem)
    {
        var rsa = RSA.Create();
        // In an environment variable the line breaks are often written as \n.
        rsa.ImportFromPem(pem.Replace("\\n", "\n", StringComparison.Ordinal));
        return rsa;
    }
}
