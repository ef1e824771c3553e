using System.Net;

namespace Approvals.Client.Transport;

/// <summary>
/// Hides the status 408 of a waiting start from the handlers of the application. A resilience handler would count it as a failure of the
/// server, and open its circuit.
/// </summary>
internal sealed class StartWaitHandler(HttpMessageHandler connections) : DelegatingHandler(connections)
{
    private const string Marker = "Approvals-Client-Wait";

    /// <summary>Restores the status after the response has passed the handlers of the application.</summary>
    public static void Restore(HttpResponseMessage response)
    {
        if (response.Headers.Remove(Marker))
            response.StatusCode = HttpStatusCode.RequestTimeout;
    }

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var response = await base.SendAsync(request, cancellationToken).ConfigureAwait(false);
        var isStart = request.RequestUri!.AbsolutePath.EndsWith("/start", StringComparison.Ordinal);
        var isProblem = response.Content.Headers.ContentType?.MediaType == "application/problem+json";
        if (isStart && isProblem && response.StatusCode == HttpStatusCode.RequestTimeout)
        {
            response.StatusCode = HttpStatusCode.Conflict;
            response.Headers.Add(Marker, "true");
        }

        return response;
    }
}
