using Approvals.Domain.Principals;
using Approvals.Host.Api.Binding;
using Approvals.Host.Api.Errors;
using Approvals.Host.Api.OpenApi;
using Approvals.Host.Api.Streaming;
using Approvals.Host.Auth;
using Approvals.Host.Operations;
using Microsoft.AspNetCore.Mvc;

namespace Approvals.Host.Api;

/// <summary>The WebSocket on which clients receive changes of approvals.</summary>
internal static class StreamEndpoints
{
    /// <summary>The interval of pings, which keep proxies from closing a quiet connection.</summary>
    private static readonly TimeSpan KeepAlive = TimeSpan.FromSeconds(15);

    /// <summary>A client that does not answer a ping for this long counts as disconnected.</summary>
    private static readonly TimeSpan KeepAliveTimeout = TimeSpan.FromSeconds(20);

    public static void MapStream(this RouteGroupBuilder api)
    {
        const string since = "The last position that the client has; what came after is told first, perhaps again.";
        api.MapGet("/stream", Open).WithName("Stream")
            .WithSummary("A WebSocket: first {position}, then {position, type, id, version} for what I may see, one per approval and 100 ms, sooner with a decision, with types where it stands for several; {position} alone at least every 15 s; {position, type: \"notification\"} when my in-app inbox has something new; {type: \"reset\"} means read anew.")
            .Produces(101, "The WebSocket is open.").ProducesProblem(ErrorKind.Forbidden)
            .WithQuery("since", since);
        // Over HTTP/2 a WebSocket is opened with CONNECT (RFC 8441). The description leaves it out, because OpenAPI has no such method.
        api.MapMethods("/stream", [HttpMethods.Connect], Open).WithQuery("since", since).ExcludeFromDescription();
    }

    private static async Task<IResult> Open(StreamRequest request, StreamSession session, [FromServices] Origins origins, CredentialLifetimes lifetimes, DrainState drain)
    {
        var sockets = request.Context.WebSockets;
        if (!sockets.IsWebSocketRequest)
            return new Problem(ErrorKind.InvalidRequest, "Open this address as a WebSocket.");
        if (!origins.MayConnect(request.Context.Request, byCookie: request.Context.GetRequiredCaller().Channel == Channel.Web))
            return new Problem(ErrorKind.Forbidden, "Pages of this origin may not listen; the operator lists those that may under Cors:Origins.");
        if (drain.IsEnding)
            return new Problem(ErrorKind.Unavailable, "This node is leaving; connect again.") { RetryAfter = 1 };
        using var socket = await sockets.AcceptWebSocketAsync(new WebSocketAcceptContext { KeepAliveInterval = KeepAlive, KeepAliveTimeout = KeepAliveTimeout });
        using var lifetime = lifetimes.Begin(request.Context);
        await session.RunAsync(socket, new StreamClient(lifetime.Caller), request.Since, lifetime, request.Context.RequestAborted);
        return Results.Empty;
    }
}
