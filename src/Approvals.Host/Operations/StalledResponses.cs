using System.IO.Pipelines;
using Approvals.Application;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;

namespace Approvals.Host.Operations;

/// <summary>
/// Closes a connection whose client has stopped reading. Kestrel's minimum data rate counts the megabytes in the socket's buffers as
/// transferred, so it would wait for hours.
/// </summary>
public sealed class StalledResponses(TimeLimits limits, TimeProvider time)
{
    private static readonly TimeSpan LongestStall = TimeSpan.FromSeconds(60);

    private static readonly TimeSpan LongestStallAtShutdown = TimeSpan.FromSeconds(2);

    public ConnectionDelegate Close(ConnectionDelegate next) => async connection =>
    {
        var transport = connection.Transport;
        connection.Transport = new DuplexPipe(transport.Input, new WatchedWriter(transport.Output, flush => WatchAsync(flush, connection)));
        try
        {
            await next(connection);
        }
        finally
        {
            connection.Transport = transport;
        }
    };

    private async Task<FlushResult> WatchAsync(Task<FlushResult> flush, ConnectionContext connection)
    {
        var shutdown = connection.Features.GetRequiredFeature<IConnectionLifetimeNotificationFeature>().ConnectionClosedRequested;
        Task always = flush.WaitAsync(limits.Scale(LongestStallAtShutdown), time, CancellationToken.None);
        Task untilShutdown = flush.WaitAsync(limits.Scale(LongestStall), time, shutdown);
        await Task.WhenAll(always, untilShutdown).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!flush.IsCompleted)
            connection.Abort(new ConnectionAbortedException("The client has stopped reading the response."));
        return await flush;
    }

    /// <param name="watch">Receives each flush that has to wait for the client.</param>
    private sealed class WatchedWriter(PipeWriter inner, Func<Task<FlushResult>, Task<FlushResult>> watch) : PipeWriter
    {
        public override bool CanGetUnflushedBytes => inner.CanGetUnflushedBytes;

        public override long UnflushedBytes => inner.UnflushedBytes;

        public override ValueTask<FlushResult> FlushAsync(CancellationToken cancellationToken = default) =>
            WatchAsync(inner.FlushAsync(cancellationToken));

        public override ValueTask<FlushResult> WriteAsync(ReadOnlyMemory<byte> source, CancellationToken cancellationToken = default) =>
            WatchAsync(inner.WriteAsync(source, cancellationToken));

        public override Memory<byte> GetMemory(int sizeHint = 0) => inner.GetMemory(sizeHint);

        public override Span<byte> GetSpan(int sizeHint = 0) => inner.GetSpan(sizeHint);

        public override void Advance(int bytes) => inner.Advance(bytes);

        public override void CancelPendingFlush() => inner.CancelPendingFlush();

        public override void Complete(Exception? exception = null) => inner.Complete(exception);

        private ValueTask<FlushResult> WatchAsync(ValueTask<FlushResult> flush) => flush.IsCompleted ? flush : new(watch(flush.AsTask()));
    }
}
