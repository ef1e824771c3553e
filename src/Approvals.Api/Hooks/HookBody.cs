using System.Text.Json;
using Approvals.Http.Binding;
using Microsoft.AspNetCore.Http.Features;

namespace Approvals.Api.Hooks;

/// <summary>
/// The body of a hook request. It is received to its end even if the call is denied, because an agent that cannot finish sending sees a broken connection instead of the denial.
/// </summary>
internal sealed class HookBody
{
    private const long MaxReceivedBytes = 32 * 1024 * 1024;

    /// <summary>Agents name the event before the arguments, so a caller without a valid key needs no more memory than this.</summary>
    private const int EventNameBytes = 16 * 1024;

    private string? eventName;

    /// <summary>Receives the body, and leaves enough of it in the request for <see cref="BodyReader"/> to parse it or to find it too large.</summary>
    public static async Task ReceiveAsync(HttpContext context) => context.Request.Body = new MemoryStream(await ReceiveAsync(context, BodyReader.MaxBytes + 1), writable: false);

    /// <summary>Receives the body if that has not happened yet.</summary>
    /// <returns>The value of <c>hook_event_name</c>, or null if the beginning of the body has none.</returns>
    public static async Task<string?> EventNameAsync(HttpContext context)
    {
        try
        {
            if (context.Features.Get<HookBody>() is null)
                await ReceiveAsync(context, EventNameBytes);
        }
        catch (Exception broken) when (broken is IOException or OperationCanceledException)
        {
            // The denial is still sent, in case the agent is listening, but the connection cannot carry another request.
            if (!context.Response.HasStarted && HttpProtocol.IsHttp11(context.Request.Protocol))
                context.Response.Headers.Connection = "close";
        }

        return context.Features.Get<HookBody>()?.eventName;
    }

    private static async Task<byte[]> ReceiveAsync(HttpContext context, int keptBytes)
    {
        var body = new HookBody();
        context.Features.Set(body);
        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } size)
            size.MaxRequestBodySize = MaxReceivedBytes;
        var buffer = new byte[Math.Clamp(context.Request.ContentLength ?? keptBytes, 1, keptBytes)];
        // Not cancelled with the request, for the reason that BodyReader gives.
        var length = await context.Request.Body.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, CancellationToken.None);
        body.eventName = EventNameIn(buffer.AsSpan(0, length));
        await context.Request.Body.CopyToAsync(Stream.Null, CancellationToken.None);
        return length == buffer.Length ? buffer : buffer[..length];
    }

    private static string? EventNameIn(ReadOnlySpan<byte> beginning)
    {
        var reader = new Utf8JsonReader(beginning, isFinalBlock: false, state: default);
        try
        {
            while (reader.Read())
            {
                if (reader is { TokenType: JsonTokenType.PropertyName, CurrentDepth: 1 } && reader.ValueTextEquals("hook_event_name"u8))
                    return reader.Read() ? reader.GetString() : null;
            }

            return null;
        }
        catch (Exception malformed) when (malformed is JsonException or InvalidOperationException)
        {
            return null;
        }
    }
}
