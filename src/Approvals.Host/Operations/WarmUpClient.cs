using System.Text;
using Approvals.Domain.Principals;
using Approvals.Http.Authentication;

namespace Approvals.Host.Operations;

/// <summary>Sends requests through the pipeline without a connection, and discards the responses.</summary>
internal sealed class WarmUpClient(RequestDelegate pipeline, IServiceScopeFactory scopes, Caller caller)
{
    /// <summary>A token that is validated like any other. It must name nobody, so that it does not replace the caller.</summary>
    public string? Token { get; init; }

    /// <exception cref="InvalidOperationException">The response has another status code than expected.</exception>
    public async Task SendAsync(int expected, string method, string url, string? body, CancellationToken cancellationToken)
    {
        await using var scope = scopes.CreateAsyncScope();
        var context = new DefaultHttpContext { RequestServices = scope.ServiceProvider, RequestAborted = cancellationToken };
        var bytes = Encoding.UTF8.GetBytes(body ?? "");
        var target = new Uri("http://localhost" + url);
        var request = context.Request;
        request.Protocol = HttpProtocol.Http11;
        request.Method = method;
        request.Scheme = target.Scheme;
        request.Host = new HostString(target.Host);
        request.Path = PathString.FromUriComponent(target);
        request.QueryString = QueryString.FromUriComponent(target);
        request.Body = new MemoryStream(bytes);
        request.ContentLength = bytes.Length;
        request.ContentType = body is null ? null : "application/json";
        request.Headers.AcceptEncoding = "br";
        if (Token is not null)
            request.Headers.Authorization = "Bearer " + Token;
        context.SetCaller(caller);
        context.Features.Set(new WarmUpMark());
        await pipeline(context);
        if (context.Response.StatusCode != expected)
            throw new InvalidOperationException($"{method} {url} returned {context.Response.StatusCode}");
    }
}
