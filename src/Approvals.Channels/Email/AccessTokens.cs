using System.Net.Http.Json;
using System.Text.Json.Serialization;
using Approvals.Application.Timers;

namespace Approvals.Channels.Email;

/// <summary>Gets access tokens with which the service signs in to the mail server, from a file or from an OAuth endpoint.</summary>
internal sealed class AccessTokens(EmailOAuthOptions options, IHttpClientFactory http, TimeProvider clock)
{
    /// <summary>A token is not used in the last minute of its life, because a sign-in takes time and clocks differ.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromMinutes(1);

    private readonly SteadyTime time = new(clock);
    private readonly HttpClient client = http.CreateChannelClient();
    private volatile Token? current;

    /// <exception cref="HttpRequestException">The endpoint returned no token.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public async Task<string> GetAsync(CancellationToken cancellationToken)
    {
        if (options.TokenFile is { } file)
            return (await File.ReadAllTextAsync(file, cancellationToken)).Trim();
        if (current is not { } token || token.EndsAt - Margin <= time.GetUtcNow())
            current = token = await RequestAsync(cancellationToken);
        return token.Text;
    }

    /// <summary>Forgets the current token, which the mail server refused, so that the next sign-in requests a new one.</summary>
    public void Discard() => current = null;

    private async Task<Token> RequestAsync(CancellationToken cancellationToken)
    {
        var form = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["grant_type"] = "client_credentials",
            ["client_id"] = options.ClientId ?? "",
            ["client_secret"] = options.ClientSecret ?? "",
        };
        if (options.Scope is { } scope)
            form["scope"] = scope;
        using var body = new FormUrlEncodedContent(form);
        using var response = await client.PostAsync(options.TokenEndpoint, body, cancellationToken);
        if (!response.IsSuccessStatusCode)
            throw new HttpRequestException($"{options.TokenEndpoint} did not return an access token ({(int)response.StatusCode}).");
        var answer = await response.Content.ReadFromJsonAsync<TokenResponse>(cancellationToken);
        return answer?.AccessToken is { Length: > 0 } text
            ? new Token(text, time.GetUtcNow().AddSeconds(answer.ExpiresIn))
            : throw new HttpRequestException($"{options.TokenEndpoint} did not return an access token.");
    }

    private sealed record Token(string Text, DateTimeOffset EndsAt);

    private sealed record TokenResponse([property: JsonPropertyName("access_token")] string? AccessToken, [property: JsonPropertyName("expires_in")] int ExpiresIn);
}
