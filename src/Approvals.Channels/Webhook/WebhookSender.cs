using System.Globalization;
using System.Net.Http.Headers;
using System.Text;

namespace Approvals.Channels.Webhook;

/// <summary>Sends one signed POST request and reads only the headers of the response.</summary>
public sealed class WebhookSender(WebhookOptions options, IHttpClientFactory http, TimeProvider time)
{
    /// <summary>The name of the HTTP client.</summary>
    public const string ClientName = "webhook";

    private readonly HttpClient client = http.CreateClient(ClientName);
    private readonly TimeSpan? timeout = options.Timeout;

    /// <param name="id">The id of the message, the same for every attempt.</param>
    /// <param name="cancellationToken">Limits the call. <see cref="WebhookOptions.Timeout"/> may end it earlier.</param>
    public async Task<SendResult> SendAsync(WebhookEndpointOptions endpoint, Guid id, byte[] body, CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        if (timeout is { } shorter)
            limit.CancelAfter(shorter);
        using var request = RequestOf(endpoint, id, body);
        try
        {
            using var response = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, limit.Token);
            return WebhookStatusClassifier.Classify((int)response.StatusCode, HttpRetry.DelayOf(response, time.GetUtcNow()));
        }
        catch (OperationCanceledException) when (timeout is not null && !cancellationToken.IsCancellationRequested)
        {
            return new SendResult.TryLater($"The endpoint did not respond within {timeout.Value.TotalSeconds:0.#} s.");
        }
        catch (HttpRequestException error) when (error.GetBaseException() is PrivateAddressException blocked)
        {
            return new SendResult.GiveUp(blocked.Message + ".");
        }
        catch (HttpRequestException error)
        {
            return new SendResult.TryLater($"The endpoint cannot be reached: {error.GetBaseException().Message}") { IsOutage = HttpRetry.IsOutage(error) };
        }
    }

    private HttpRequestMessage RequestOf(WebhookEndpointOptions endpoint, Guid id, byte[] body)
    {
        var now = time.GetUtcNow();
        var request = new HttpRequestMessage(HttpMethod.Post, endpoint.Url) { Content = new ByteArrayContent(body) };
        request.Content.Headers.ContentType = new MediaTypeHeaderValue(WebhookBody.ContentType) { CharSet = "utf-8" };
        // An HttpClient does not send the name and password of an address by itself.
        if (endpoint.Url?.UserInfo is { Length: > 0 } login)
            request.Headers.Authorization = new AuthenticationHeaderValue("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes(Uri.UnescapeDataString(login.Contains(':') ? login : login + ':'))));
        request.Headers.UserAgent.Add(new ProductInfoHeaderValue("Approvals", "1"));
        request.Headers.Add("webhook-id", id.ToString());
        request.Headers.Add("webhook-timestamp", now.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture));
        if (WebhookSignature.Of(id.ToString(), now, body, endpoint.Secret, endpoint.PreviousSecret) is { } signature)
            request.Headers.Add("webhook-signature", signature);
        return request;
    }
}
