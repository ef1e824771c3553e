using System.Net;
using Approvals.Application;
using Microsoft.IdentityModel.Protocols;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;
using Microsoft.IdentityModel.Tokens;

namespace Approvals.Http.Authentication.Tokens;

/// <summary>
/// The issuer and the signing keys that an authority publishes. They are fetched when the first token needs them, and again after 12 hours or when a
/// token names an unknown key. Only one fetch runs at a time, and none starts within ten seconds of the last start. So neither an unavailable
/// authority nor forged key ids can slow down requests or flood the authority.
/// </summary>
public sealed class AuthorityKeys(Uri authority, IDocumentRetriever documents, TimeProvider time, ILogger<AuthorityKeys> log, TimeLimits? timeLimits = null)
    : ISigningKeys
{
    public static readonly TimeSpan MaxAge = TimeSpan.FromHours(12);
    public static readonly TimeSpan Pause = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private readonly Lock starting = new();
    private readonly string address = authority.AbsoluteUri.TrimEnd('/') + "/.well-known/openid-configuration";
    private volatile Snapshot? current;
    private volatile bool hasFailed;
    private long? lastStart;
    private Task fetch = Task.CompletedTask;

    /// <summary>What the authority published last; null when it has never answered.</summary>
    public OpenIdConnectConfiguration? Published => current?.Configuration;

    public IEnumerable<SecurityKey>? Keys => Published?.SigningKeys;

    public bool IsUnreachable => hasFailed;

    /// <summary>Fetches the keys when this one is not known yet, and waits for them. Old keys are renewed without waiting.</summary>
    /// <param name="keyId">Null: the token does not name its key.</param>
    public async ValueTask RefreshAsync(string? keyId)
    {
        var known = current;
        if (known is null || Lacks(known, keyId))
            await StartFetchAsync();
        else if (time.GetElapsedTime(known.ReadAt) > MaxAge)
            _ = StartFetchAsync();
    }

    /// <summary>Describes a failed fetch. The library hides the status of a response from its message.</summary>
    public static string ReasonOf(Exception fault) => fault.GetBaseException() switch
    {
        var cause when cause.Data[HttpDocumentRetriever.StatusCode] is HttpStatusCode status => $"the response was {status:D} ({status})",
        var cause => cause.Message.ReplaceLineEndings(" "),
    };

    private static bool Lacks(Snapshot known, string? keyId) =>
        keyId is not null && !known.Configuration.SigningKeys.Any(key => string.Equals(key.KeyId, keyId, StringComparison.Ordinal));

    private Task StartFetchAsync()
    {
        lock (starting)
        {
            // By the monotonic clock, so that new keys are fetched also after somebody has set the machine's clock back.
            if (fetch.IsCompleted && (lastStart is not { } last || time.GetElapsedTime(last) >= Pause))
            {
                lastStart = time.GetTimestamp();
                fetch = Task.Run(FetchAsync);
            }

            return fetch;
        }
    }

    private async Task FetchAsync()
    {
        try
        {
            using var limit = new CancellationTokenSource((timeLimits ?? TimeLimits.Standard).Scale(Timeout));
            current = new(await OpenIdConnectConfigurationRetriever.GetAsync(address, documents, limit.Token), time.GetTimestamp());
            hasFailed = false;
        }
        catch (Exception fault)
        {
            hasFailed = true;
            // Tokens of this authority stay invalid, or are checked with the keys that were read before. Both are safe.
            log.LogWarning("Could not fetch signing keys from {Authority}: {Reason}", authority, ReasonOf(fault));
        }
    }

    private sealed record Snapshot(OpenIdConnectConfiguration Configuration, long ReadAt);
}
