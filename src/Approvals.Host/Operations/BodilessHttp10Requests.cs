using System.Buffers;
using System.IO.Pipelines;
using System.Text;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;

namespace Approvals.Host.Operations;

/// <summary>
/// Accepts an HTTP/1.0 POST or PUT without <c>Content-Length</c>, which is how nginx forwards <c>curl -X POST</c> by default. RFC 9112,
/// section 6.3, gives such a request an empty body, but Kestrel answers 400 before any middleware runs.
/// </summary>
/// <remarks>
/// Only the first request of a connection is corrected, and Kestrel receives nothing after its headers. A body therefore can never be
/// read as a second request. All other connections, including those with TLS, reach Kestrel unchanged.
/// </remarks>
internal static class BodilessHttp10Requests
{
    private const int MaxBytes = 40 * 1024;

    /// <summary>Kestrel's own time limits start only when it gets the connection.</summary>
    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(5);

    private enum Match
    {
        No,
        Incomplete,
        Yes,
    }

    public static ConnectionDelegate Accept(ConnectionDelegate next) => async connection =>
    {
        var transport = connection.Transport;
        if (await ReadHeadAsync(connection) is not { } head)
        {
            await next(connection);
            return;
        }

        byte[] corrected = [.. head.AsSpan()[..^2], .. "Content-Length: 0\r\nConnection: close\r\n\r\n"u8];
        connection.Transport = new DuplexPipe(PipeReader.Create(new ReadOnlySequence<byte>(corrected)), transport.Output);
        try
        {
            await next(connection);
        }
        finally
        {
            connection.Transport = transport;
        }
    };

    /// <returns>The request line and headers, or null if the request needs no correction. The input is not consumed.</returns>
    private static async Task<byte[]?> ReadHeadAsync(ConnectionContext connection)
    {
        var input = connection.Transport.Input;
        var shutdown = connection.Features.Get<IConnectionLifetimeNotificationFeature>()?.ConnectionClosedRequested ?? default;
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(shutdown);
        limit.CancelAfter(LongestWait);
        await using var registration = limit.Token.Register(input.CancelPendingRead);
        try
        {
            while (true)
            {
                var read = await input.ReadAsync(CancellationToken.None);
                var match = read.Buffer.Length > MaxBytes ? Match.No : MatchOf(read.Buffer);
                if (match == Match.Incomplete && !read.IsCompleted && !read.IsCanceled)
                {
                    input.AdvanceTo(read.Buffer.Start, read.Buffer.End);
                    continue;
                }

                var head = match == Match.Yes ? read.Buffer.ToArray() : null;
                input.AdvanceTo(read.Buffer.Start);
                // Otherwise Kestrel would wait for more bytes before it starts its time limit for the headers.
                if (read.IsCanceled)
                    input.CancelPendingRead();
                return head;
            }
        }
        catch (Exception fault) when (fault is IOException or ConnectionAbortedException)
        {
            // Kestrel gets the same error from its first read, and handles it.
            return null;
        }
    }

    private static Match MatchOf(ReadOnlySequence<byte> received)
    {
        var text = Encoding.Latin1.GetString(received);
        if (!CanStartWith(text, "POST ") && !CanStartWith(text, "PUT "))
            return Match.No;

        var lineEnd = text.IndexOf('\n', StringComparison.Ordinal);
        if (lineEnd < 0)
            return Match.Incomplete;
        if (!text.AsSpan(0, lineEnd).EndsWith(" HTTP/1.0\r", StringComparison.Ordinal))
            return Match.No;
        if (HasHeader(text, "Content-Length") || HasHeader(text, "Transfer-Encoding"))
            return Match.No;

        const string EmptyLine = "\r\n\r\n";
        var headEnd = text.IndexOf(EmptyLine, StringComparison.Ordinal);
        if (headEnd < 0)
            return Match.Incomplete;
        var hasBody = text.Length > headEnd + EmptyLine.Length;
        return hasBody ? Match.No : Match.Yes;
    }

    private static bool CanStartWith(string text, string method) =>
        text.StartsWith(method, StringComparison.Ordinal) || method.StartsWith(text, StringComparison.Ordinal);

    private static bool HasHeader(string text, string name) => text.Contains($"\n{name}:", StringComparison.OrdinalIgnoreCase);
}
