using Microsoft.AspNetCore.Http;

namespace Approvals.Samples.Tests.Conformance;

/// <summary>Passes an HTTP request on to another address.</summary>
internal static class Relay
{
    /// <summary>The headers that describe one connection or encoding, and so are not passed on.</summary>
    private static readonly HashSet<string> OwnHeaders = new(StringComparer.OrdinalIgnoreCase)
    {
        "Accept-Encoding", "Connection", "Content-Length", "Expect", "Host", "Keep-Alive", "Transfer-Encoding", "Upgrade",
    };

    public static async Task<byte[]> ReadBodyAsync(HttpContext context)
    {
        using var body = new MemoryStream();
        await context.Request.Body.CopyToAsync(body, context.RequestAborted);
        return body.ToArray();
    }

    public static async Task<RelayedAnswer> SendAsync(HttpClient http, HttpContext context, string url, byte[] body)
    {
        using var request = new HttpRequestMessage(new HttpMethod(context.Request.Method), url);
        request.Content = body.Length > 0 ? new ByteArrayContent(body) : null;
        foreach (var (name, values) in context.Request.Headers.Where(header => !OwnHeaders.Contains(header.Key)))
        {
            if (!request.Headers.TryAddWithoutValidation(name, values.ToString()))
                request.Content?.Headers.TryAddWithoutValidation(name, values.ToString());
        }

        using var answer = await http.SendAsync(request, context.RequestAborted);
        var headers = answer.Headers.NonValidated.Concat(answer.Content.Headers.NonValidated)
            .Where(header => !OwnHeaders.Contains(header.Key))
            .ToDictionary(header => header.Key, header => header.Value.ToString(), StringComparer.OrdinalIgnoreCase);
        var content = await answer.Content.ReadAsByteArrayAsync(context.RequestAborted);
        return new RelayedAnswer((int)answer.StatusCode, headers, content);
    }
}
