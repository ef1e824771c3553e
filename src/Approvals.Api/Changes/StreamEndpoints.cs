using Approvals.Application.Lifecycle;
using Approvals.Domain.Principals;
using Approvals.Http.Authentication;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Http.OpenApi;
using Microsoft.AspNetCore.Mvc;

namespace Approvals.Api.Changes;

/// <summary>The WebSocket on which clients receive changes of approvals.</summary>
internal static class StreamEndpoints
{
    /// <summary>The interval of pings, which keep proxies from closing a quiet connection.</summary>
    private static readonly TimeSpan KeepAlive = TimeSpan.FromSeconds(15);

    /// <summary>A client that does not answer a ping for this long counts as disconnected.</summary>
    private static readonly TimeSpan KeepAliveTimeout = TimeSpan.FromSeconds(20);

    public static IServiceCollection AddChanges(this IServiceCollection services) => services.AddSingleton<StreamHub>().AddSingleton<StreamSession>().AddSingleton<StreamPoll>();

    public static void MapStream(this RouteGroupBuilder api)
    {
        const string since = "The last position that you received. Later events are sent first and may include duplicates.";
        api.MapGet("/stream", Open).WithName("Stream")
            .WithSummary("Opens a WebSocket that streams changes to the approvals you can read. The first frame is {position}, followed by "
                + "{position, type, id, version} for each change. Changes to one approval are combined into one frame per 100 ms, which lists them in types; "
                + "decisions are sent sooner. A {position} heartbeat is sent at least every 15 seconds. {position, type: \"notification\"} signals a new "
                + "in-app notification, and {type: \"reset\"} means that you must reload your data.")
            .Produces(101, "The WebSocket connection is open.").ProducesProblem(ErrorKind.Forbidden)
            .WithQuery("since", since);
        // Over HTTP/2 a WebSocket is opened with CONNECT (RFC 8441). The description leaves it out, because OpenAPI has no such method.
        api.MapMethods("/stream", [HttpMethods.Connect], Open).WithQuery("since", since).ExcludeFromDescription();
    }

    private static async Task<IResult> Open(StreamRequest request, StreamSession session, [FromServices] Origins origins, CredentialLifetimes lifetimes, DrainState drain)
    {
        var sockets = request.Context.WebSockets;
        if (!sockets.IsWebSocketRequest)
            return new Problem(ErrorKind.InvalidRequest, "This endpoint requires a WebSocket connection.");
        if (!origins.MayConnect(request.Context.Request, byCookie: request.Context.GetRequiredCaller().Channel == Channel.Web))
            return new Problem(ErrorKind.Forbidden, "This origin is not allowed to open the stream. Ask an operator to add it to Cors:Origins.");
        if (drain.IsEnding)
            return new Problem(ErrorKind.Unavailable, "This node is shutting down. Reconnect to continue.") { RetryAfter = 1 };
        using var socket = await sockets.AcceptWebSocketAsync(new WebSocketAcceptContext { KeepAliveInterval = KeepAlive, KeepAliveTimeout = KeepAliveTimeout });
        using var lifetime = lifetimes.Begin(request.Context);
        await session.RunAsync(socket, new StreamClient(lifetime.Caller), request.Since, lifetime, request.Context.RequestAborted);
        return Results.Empty;
    }
}
