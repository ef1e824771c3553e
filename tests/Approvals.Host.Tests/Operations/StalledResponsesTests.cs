using System.IO.Pipelines;
using Approvals.Application;
using Approvals.Host.Operations;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Host.Tests.Operations;

public sealed class StalledResponsesTests
{
    private readonly FakeTimeProvider time = new();

    [Theory]
    [InlineData(false, 60, true)]
    [InlineData(true, 2, true)]
    [InlineData(false, 59, false)]
    [InlineData(true, 1, false)]
    public Task Client_loses_its_connection_if_it_does_not_read_in_time(bool isShuttingDown, int seconds, bool isClosed) =>
        ServeAsync(async connection =>
        {
            connection.ConnectionClosedRequested = new CancellationToken(isShuttingDown);
            var sending = connection.SendAsync();

            time.Advance(TimeSpan.FromSeconds(seconds));
            if (!isClosed)
                await connection.ReceiveAsync();

            (await sending).IsCompleted.ShouldBe(isClosed);
        });

    [Fact]
    public Task Slow_client_keeps_its_connection() => ServeAsync(async connection =>
    {
        for (var part = 0; part < 3; part++)
        {
            var sending = connection.SendAsync();
            time.Advance(TimeSpan.FromSeconds(59));
            await connection.ReceiveAsync();
            (await sending).IsCompleted.ShouldBeFalse();
            time.Advance(TimeSpan.FromMinutes(10));
        }
    });

    private async Task ServeAsync(Func<Connection, Task> serve)
    {
        await using var connection = new Connection();
        await new StalledResponses(TimeLimits.Standard, time).Close(_ => serve(connection))(connection).WaitAsync(TimeSpan.FromMinutes(1));
    }

    /// <summary>A connection whose buffer is full after one byte.</summary>
    private sealed class Connection : DefaultConnectionContext, IConnectionLifetimeNotificationFeature
    {
        private readonly Pipe pipe = new(new PipeOptions(pauseWriterThreshold: 1, resumeWriterThreshold: 1));

        public Connection()
        {
            Transport = new DuplexPipe(PipeReader.Create(Stream.Null), pipe.Writer);
            Features.Set<IConnectionLifetimeNotificationFeature>(this);
        }

        public CancellationToken ConnectionClosedRequested { get; set; }

        public void RequestClose() => throw new NotSupportedException();

        public override void Abort(ConnectionAbortedException abortReason) => pipe.Reader.Complete();

        public Task<FlushResult> SendAsync() => Transport.Output.WriteAsync(new byte[1]).AsTask();

        public async Task ReceiveAsync() => pipe.Reader.AdvanceTo((await pipe.Reader.ReadAsync()).Buffer.End);
    }
}
