using System.Net;
using System.Net.Http.Headers;
using System.Text.Json.Serialization;
using Octokit;
using Octokit.Internal;

namespace Approvals.Channels.GitHub.Transport;

/// <summary>
/// Sends Octokit's requests through an <see cref="HttpClient"/> of the application. Octokit's own transport cannot be canceled from its typed clients, has no
/// response size limit, follows redirects to any host, and treats a proxy's HTML page as an empty list.
/// </summary>
internal sealed class GitHubHandler : HttpMessageHandler
{
    private const string ApiVersion = "2022-11-28";
    private const int MaxRedirects = 2;

    private readonly HttpClient http;
    private readonly Uri root;
    private readonly CancellationToken callCancellation;

    private GitHubHandler(HttpClient http, Uri root, CancellationToken callCancellation) => (this.http, this.root, this.callCancellation) = (http, root, callCancellation);

    /// <summary>Runs an Octokit call. The token is sent only to URLs under <paramref name="root"/>.</summary>
    /// <param name="http">Must not follow redirects. Its timeout and its response size limit apply.</param>
    /// <param name="root">The API root, with a trailing slash.</param>
    /// <param name="json">The request and response types of the endpoints that Octokit lacks.</param>
    /// <exception cref="ApiException">GitHub rejected the call, or the response is unreadable (502).</exception>
    public static async Task<T> CallAsync<T>(HttpClient http, Uri root, string token, JsonSerializerContext json, Func<IGitHubClient, Task<T>> call, CancellationToken cancellationToken)
    {
        using var adapter = new HttpClientAdapter(() => new GitHubHandler(http, root, cancellationToken));
        adapter.SetRequestTimeout(Timeout.InfiniteTimeSpan);
        var credentials = new InMemoryCredentialStore(new Credentials(token, AuthenticationType.Bearer));
        var connection = new Connection(new Octokit.ProductHeaderValue("Approvals", "1"), root, credentials, adapter, new GitHubSerializer(json));
        try
        {
            return await call(new GitHubClient(connection)) ?? throw Unreadable("it is empty.");
        }
        catch (Exception failure) when (failure is not (ApiException or HttpRequestException or OperationCanceledException))
        {
            // Octokit's parser has no exception type of its own. It throws cast, format, argument and serialization exceptions.
            throw Unreadable(failure.Message);
        }
    }

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var url = request.RequestUri!;
        if (!root.IsBaseOf(url))
            throw Unreadable("it links to a URL outside the API.");
        var body = request.Content is null ? null : await request.Content.ReadAsByteArrayAsync(callCancellation);
        for (var redirects = 0; ; redirects++)
        {
            using var copy = Copy(request, url, body);
            var response = await http.SendAsync(copy, callCancellation);
            var status = (int)response.StatusCode;
            if (status >= 400 || response.IsSuccessStatusCode && (request.Method != HttpMethod.Get || await HasJsonAsync(response)))
                return response;
            using (response)
            {
                if (response.IsSuccessStatusCode)
                    throw Unreadable("it contains no JSON data.");
                // GitHub redirects calls for a renamed repository.
                if (redirects == MaxRedirects || status is not (301 or 302 or 307 or 308) || response.Headers.Location is not { } location || !root.IsBaseOf(new Uri(url, location)))
                    throw new ApiException("The redirect was not followed.", response.StatusCode);
                url = new Uri(url, location);
            }
        }
    }

    private static HttpRequestMessage Copy(HttpRequestMessage request, Uri url, byte[]? body)
    {
        var copy = new HttpRequestMessage(request.Method, url);
        if (body is { Length: > 0 })
            copy.Content = new ByteArrayContent(body) { Headers = { ContentType = new MediaTypeHeaderValue("application/json") } };
        copy.Headers.Authorization = request.Headers.Authorization;
        copy.Headers.TryAddWithoutValidation("User-Agent", request.Headers.UserAgent.ToString());
        copy.Headers.Accept.Add(new MediaTypeWithQualityHeaderValue("application/vnd.github+json"));
        copy.Headers.Add("X-GitHub-Api-Version", ApiVersion);
        return copy;
    }

    /// <summary>False for the responses that Octokit would turn into null or an empty list.</summary>
    private async Task<bool> HasJsonAsync(HttpResponseMessage response) =>
        response.Content.Headers.ContentType?.MediaType == "application/json" && (await response.Content.ReadAsStringAsync(callCancellation)).Trim() is not ("" or "{}" or "null");

    private static ApiException Unreadable(string reason) => new($"The response is unreadable: {reason}", HttpStatusCode.BadGateway);
}
