using System.Net.Http.Json;
using System.Text.Json.Nodes;

namespace Approvals.Client.Tests.Support;

/// <summary>Removes <c>effectiveStatus</c> from the server's responses, which versions before 0.3.0 do not have.</summary>
internal sealed class OlderServerHandler() : DelegatingHandler(new SocketsHttpHandler())
{
    public List<string> Paths { get; } = [];

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        Paths.Add(request.RequestUri!.AbsolutePath);
        var response = await base.SendAsync(request, cancellationToken);
        var body = (await response.Content.ReadFromJsonAsync<JsonObject>(cancellationToken))!;
        body.Remove("effectiveStatus");
        response.Content = JsonContent.Create(body, response.Content.Headers.ContentType);
        return response;
    }
}
