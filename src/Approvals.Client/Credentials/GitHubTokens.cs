using System.Buffers.Text;
using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Text.Json;

namespace Approvals.Client.Credentials;

/// <summary>Fetches the OpenID token of a GitHub Actions job, and renews it after half of its lifetime.</summary>
internal sealed class GitHubTokens(string audience, Func<string, string?> variable, TimeProvider time) : TokenSource
{
    private const string NoPermission = "APPROVALS_OIDC_AUDIENCE is set, but this job cannot request a token. "
        + "In GitHub Actions, add 'id-token: write' to the job's permissions. Elsewhere, use APPROVALS_TOKEN_FILE or APPROVALS_TOKEN.";

    /// <summary>Applies to a token without <c>iat</c> and <c>exp</c>.</summary>
    private static readonly TimeSpan AssumedLifetime = TimeSpan.FromMinutes(1);

    /// <summary>Follows no redirects, so that only the endpoint itself gets the request token and supplies the job's token.</summary>
    private static readonly HttpClient Http = new(new SocketsHttpHandler
    {
        AllowAutoRedirect = false,
        PooledConnectionLifetime = TimeSpan.FromMinutes(2),
        SslOptions = { RemoteCertificateValidationCallback = InvalidCertificateException.Validate },
    })
    {
        Timeout = TimeSpan.FromSeconds(10),
    };

    private readonly Lock gate = new();
    private Issued? cached;

    /// <summary>Concurrent calls share one request to the endpoint.</summary>
    private Task<string>? renewal;

    public override ValueTask<string> GetAsync(CancellationToken cancellationToken)
    {
        lock (gate)
        {
            if (cached is not null && time.GetElapsedTime(cached.At) < cached.Lifetime / 2)
                return ValueTask.FromResult(cached.Token);
            if (renewal is not { IsCompleted: false })
                renewal = Task.Run(RenewAsync, CancellationToken.None);
            return new ValueTask<string>(renewal.WaitAsync(cancellationToken));
        }
    }

    public override void Discard(string token)
    {
        lock (gate)
        {
            if (cached?.Token == token)
                cached = null;
        }
    }

    private async Task<string> RenewAsync()
    {
        var startedAt = time.GetTimestamp();
        try
        {
            var token = await FetchAsync().ConfigureAwait(false);
            lock (gate)
                cached = new Issued(token, startedAt, LifetimeOf(token));
            return token;
        }
        catch (ApprovalsException)
        {
            lock (gate)
            {
                // The second half of the token's lifetime bridges an outage of the endpoint.
                if (cached is not null && time.GetElapsedTime(cached.At) < cached.Lifetime)
                    return cached.Token;
            }

            throw;
        }
    }

    private async Task<string> FetchAsync()
    {
        using var request = NewRequest();
        try
        {
            using var response = await Http.SendAsync(request).ConfigureAwait(false);
            var status = (int)response.StatusCode;
            if (!response.IsSuccessStatusCode)
                throw Fault($"returned HTTP {status}", isTransient: status is 408 or 429 or >= 500);
            var body = await response.Content.ReadAsByteArrayAsync().ConfigureAwait(false);
            return TokenIn(body) ?? throw Fault("returned no token", isTransient: true);
        }
        catch (Exception failure) when (failure is HttpRequestException or IOException or SocketException or OperationCanceledException)
        {
            throw Fault("did not respond", isTransient: true, failure);
        }
    }

    private HttpRequestMessage NewRequest()
    {
        var requestToken = variable("ACTIONS_ID_TOKEN_REQUEST_TOKEN")?.Trim() ?? "";
        if (!FitsInHeader(requestToken)
            || !Uri.TryCreate(variable("ACTIONS_ID_TOKEN_REQUEST_URL"), UriKind.Absolute, out var endpoint)
            || endpoint.Scheme is not ("http" or "https"))
        {
            throw Unavailable(NoPermission, isTransient: false);
        }

        var separator = endpoint.Query.Length == 0 ? '?' : '&';
        var url = new Uri($"{endpoint.GetLeftPart(UriPartial.Query)}{separator}audience={Uri.EscapeDataString(audience)}");
        return new HttpRequestMessage(HttpMethod.Get, url)
        {
            Headers = { Authorization = new AuthenticationHeaderValue("Bearer", requestToken) },
        };
    }

    /// <summary>The message omits the response body, which could repeat the request token.</summary>
    private static ApprovalsException Fault(string problem, bool isTransient, Exception? inner = null)
    {
        var remedy = TlsFailure.Explain(inner) is { } handshake ? " " + handshake : "";
        return Unavailable($"The GitHub Actions token endpoint {problem} (APPROVALS_OIDC_AUDIENCE).{remedy}", isTransient, inner);
    }

    private static string? TokenIn(byte[] body)
    {
        try
        {
            return JsonElement.Parse(body).GetProperty("value").GetString() is { } token && FitsInHeader(token) ? token : null;
        }
        catch (Exception malformed) when (malformed is JsonException or InvalidOperationException or KeyNotFoundException)
        {
            return null;
        }
    }

    /// <summary>Uses only the token's own times, so that a wrong local clock has no effect.</summary>
    private static TimeSpan LifetimeOf(string token)
    {
        if (token.Split('.') is not [_, var payload, _])
            return AssumedLifetime;
        try
        {
            var claims = JsonElement.Parse(Base64Url.DecodeFromChars(payload));
            var seconds = claims.GetProperty("exp").GetDouble() - claims.GetProperty("iat").GetDouble();
            return TimeSpan.FromSeconds(Math.Clamp(seconds, 0, TimeSpan.SecondsPerDay));
        }
        catch (Exception failure) when (failure is FormatException or JsonException or InvalidOperationException or KeyNotFoundException)
        {
            return AssumedLifetime;
        }
    }

    private sealed record Issued(string Token, long At, TimeSpan Lifetime);
}
