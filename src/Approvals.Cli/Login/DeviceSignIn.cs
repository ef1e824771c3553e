using System.Net;
using System.Text.Json;
using Approvals.Cli.Output;
using Approvals.Client;
using Approvals.Common.Text;

namespace Approvals.Cli.Login;

/// <summary>The client of the OAuth device flow (RFC 8628).</summary>
/// <param name="http">Has the server's root as its base address, and sends no token.</param>
internal sealed class DeviceSignIn(HttpClient http, Terminal terminal, TimeProvider time)
{
    private const string GrantType = "urn:ietf:params:oauth:grant-type:device_code";

    /// <summary>True once the user has been shown a code.</summary>
    public bool HasStarted { get; private set; }

    /// <returns>The token.</returns>
    /// <exception cref="InvalidOperationException">The sign-in has failed.</exception>
    public async Task<string> RunAsync(IEnumerable<string> permissions, CancellationToken cancellationToken)
    {
        var scope = string.Join(' ', permissions);
        var (status, start) = await PostAsync("code", [("scope", scope), ("host", Dns.GetHostName())], cancellationToken);
        if (TextOf(start, "device_code") is not { } code)
            throw Failure(status, start);
        HasStarted = true;
        var page = TextOf(start, "verification_uri");
        terminal.Tell(HiddenCharacters.MarkLine($"Open {page} and enter this code: {TextOf(start, "user_code")}"));
        var interval = TimeSpan.FromSeconds(start.GetProperty("interval").GetInt32());
        var lifetime = TimeSpan.FromSeconds(start.GetProperty("expires_in").GetInt32());
        return await terminal.WithProgressAsync("Waiting for you to confirm", () => PollAsync(code, interval, lifetime, cancellationToken));
    }

    /// <summary>Asks the server to end a token.</summary>
    /// <returns>False if the token may still be valid.</returns>
    public static async Task<bool> EndAsync(HttpMessageHandler handler, ServerToken login, CancellationToken cancellationToken)
    {
        using var client = new HttpClient(handler) { Timeout = TimeSpan.FromSeconds(10) };
        client.DefaultRequestHeaders.Authorization = new("Bearer", login.Token);
        try
        {
            using var answer = await client.DeleteAsync(new Uri($"{login.Url}api/device/token"), cancellationToken);
            return answer.StatusCode is HttpStatusCode.NoContent or HttpStatusCode.Unauthorized;
        }
        catch (Exception lost) when (lost is HttpRequestException or TaskCanceledException { InnerException: TimeoutException })
        {
            return false;
        }
    }

    private static string? TextOf(JsonElement answer, string name) =>
        answer.ValueKind == JsonValueKind.Object && answer.TryGetProperty(name, out var value) ? value.ToString() : null;

    private async Task<string> PollAsync(string code, TimeSpan interval, TimeSpan lifetime, CancellationToken cancellationToken)
    {
        for (var startedAt = time.GetTimestamp(); time.GetElapsedTime(startedAt) < lifetime;)
        {
            await Task.Delay(interval, time, cancellationToken);
            var (status, answer) = await PostAsync("token", [("grant_type", GrantType), ("device_code", code)], cancellationToken);
            if (TextOf(answer, "access_token") is { } token)
                return token;
            // Any other status comes from a restart, a limit or a proxy, and the code is still valid afterward.
            if (status == HttpStatusCode.BadRequest && TextOf(answer, "error") is not ("authorization_pending" or "slow_down"))
                throw Failure(status, answer);
        }

        throw new InvalidOperationException("The code has expired. Run 'approvals login' again.");
    }

    /// <returns>No status if the server did not respond.</returns>
    private async Task<(HttpStatusCode? Status, JsonElement Answer)> PostAsync(
        string endpoint, (string Name, string Value)[] fields, CancellationToken cancellationToken)
    {
        var pairs = fields.Append(("client_id", "approvals-cli")).Select(field => KeyValuePair.Create(field.Item1, field.Item2));
        using var form = new FormUrlEncodedContent(pairs);
        try
        {
            using var answer = await http.PostAsync(new Uri($"api/device/{endpoint}", UriKind.Relative), form, cancellationToken);
            var isJson = answer.Content.Headers.ContentType?.MediaType == "application/json";
            return (answer.StatusCode, isJson ? JsonElement.Parse(await answer.Content.ReadAsStringAsync(cancellationToken)) : default);
        }
        catch (HttpRequestException refused) when (!HasStarted && TlsFailure.Explain(refused) is { } handshake)
        {
            throw new InvalidOperationException($"Cannot reach {http.BaseAddress}: {handshake}", refused);
        }
        catch (Exception lost) when (lost is HttpRequestException or JsonException)
        {
            return (null, default);
        }
    }

    private InvalidOperationException Failure(HttpStatusCode? status, JsonElement answer) => new(
        TextOf(answer, "error_description") is { } reason ? $"{HiddenCharacters.MarkLine(reason)} To try again, run 'approvals login'."
        : status is null ? $"Cannot reach {http.BaseAddress}. Set APPROVALS_URL or --url to the URL of a running server."
        : $"{http.BaseAddress} answered the sign-in with status {status:D}. Check --url or APPROVALS_URL, or try again later.");
}
