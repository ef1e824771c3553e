using System.Net.WebSockets;
using System.Text;
using System.Threading.Channels;
using Approvals.Actors;
using Approvals.Actors.Changes;
using Approvals.Actors.Notifications;
using Approvals.Api.Changes;
using Approvals.Application;
using Approvals.Application.Changes;
using Approvals.Application.Lifecycle;
using Approvals.Application.Reading;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support;
using Approvals.Http.Authentication;
using Approvals.Testing;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging.Abstractions;
using Channel = System.Threading.Channels.Channel;

namespace Approvals.Host.Tests.Changes;

/// <summary>When a session sends which messages, and with which positions.</summary>
public sealed class StreamSessionTests : IAsyncLifetime
{
    private static readonly TimeSpan SendInterval = TimeSpan.FromMilliseconds(100);

    private readonly Guid first = Guid.CreateVersion7();
    private readonly Guid second = Guid.CreateVersion7();
    private readonly ManualTime time = new();
    private readonly FakeSocket socket = new();
    private readonly DrainState drain = new();
    private readonly EventStreamReader reader;
    private readonly StreamHub hub;
    private readonly CredentialLifetime lifetime;
    private Task running = Task.CompletedTask;

    public StreamSessionTests()
    {
        // The reader's own clock stands still, so that only the test gives events to the hub.
        var still = new ManualTime();
        reader = new EventStreamReader(new EmptyEventLog(), new ChangeFeed(), new ActorOptions(), new BackgroundLoop(still, NullLogger<BackgroundLoop>.Instance), still);
        hub = new StreamHub(reader, new EmptyEventLog(), new NoAudiences(), journal: null!, new NotificationSubscriptions(), NullLogger<StreamHub>.Instance);
        var context = new DefaultHttpContext();
        context.SetCaller(Some.Person("audrey", Roles.Auditor));
        lifetime = new CredentialLifetimes(watcher: null!, time).Begin(context);
    }

    public async Task InitializeAsync()
    {
        await reader.StartAsync(CancellationToken.None);
        running = new StreamSession(hub, drain, time).RunAsync(socket, new StreamClient(lifetime.Caller), null, lifetime, CancellationToken.None);
        // An interval begins after it.
        (await socket.NextAsync()).ShouldBe("""{"position":0}""");
    }

    public async Task DisposeAsync()
    {
        drain.End();
        await running;
        await reader.StopAsync(CancellationToken.None);
        reader.Dispose();
        hub.Dispose();
        lifetime.Dispose();
        drain.Dispose();
        socket.Dispose();
    }

    [Fact]
    public async Task Client_gets_the_position_again_only_after_15_s_without_a_change()
    {
        var begin = time.GetUtcNow();
        (await NextAfterAWhileAsync(TimeSpan.FromSeconds(1))).ShouldBe("""{"position":0}""");
        (time.GetUtcNow() - begin).ShouldBeGreaterThanOrEqualTo(TimeSpan.FromSeconds(15));
    }

    [Fact]
    public async Task Changes_of_an_interval_are_joined_and_sent_at_its_end()
    {
        var begin = time.GetUtcNow();
        await PublishAsync(1, new EventNotification(1, first, 1, "requested"));
        await PublishAsync(2, new EventNotification(2, first, 2, "vote-cast"));
        (await NextAfterAWhileAsync()).ShouldBe($$"""{"position":2,"type":"vote-cast","id":"{{first}}","version":2,"types":["requested","vote-cast"]}""");
        (time.GetUtcNow() - begin).ShouldBeGreaterThanOrEqualTo(SendInterval);
    }

    [Fact]
    public async Task Decision_is_sent_within_the_interval_after_the_earlier_changes()
    {
        await PublishAsync(1, new EventNotification(1, first, 1, "requested"));
        await PublishAsync(3, new EventNotification(2, second, 2, "vote-cast"), new EventNotification(3, second, 3, "decided"));
        (await socket.NextAsync()).ShouldBe($$"""{"position":0,"type":"requested","id":"{{first}}","version":1}""", "a client that gets no more has to continue before the decision");
        (await socket.NextAsync()).ShouldBe($$"""{"position":3,"type":"decided","id":"{{second}}","version":3,"types":["vote-cast","decided"]}""");
    }

    [Fact]
    public async Task Interval_begins_again_after_a_decision()
    {
        await PublishAsync(1, new EventNotification(1, first, 3, "decided"));
        (await socket.NextAsync()).ShouldBe($$"""{"position":1,"type":"decided","id":"{{first}}","version":3}""");
        var sent = time.GetUtcNow();
        await PublishAsync(2, new EventNotification(2, second, 1, "requested"));
        (await NextAfterAWhileAsync()).ShouldBe($$"""{"position":2,"type":"requested","id":"{{second}}","version":1}""");
        (time.GetUtcNow() - sent).ShouldBeGreaterThanOrEqualTo(SendInterval);
    }

    [Fact]
    public async Task Decision_after_the_position_of_a_running_transaction_is_sent_with_the_position_before_it()
    {
        await PublishAsync(4, new EventNotification(6, first, 3, "decided"));
        (await socket.NextAsync()).ShouldBe($$"""{"position":4,"type":"decided","id":"{{first}}","version":3}""");
    }

    [Fact]
    public async Task Decisions_that_come_while_the_client_does_not_read_are_joined()
    {
        var release = socket.Block();
        await PublishAsync(1, new EventNotification(1, first, 3, "decided"));
        await socket.UntilSendingAsync();
        await PublishAsync(2, new EventNotification(2, second, 1, "requested"));
        await PublishAsync(3, new EventNotification(3, second, 2, "decided"));
        await PublishAsync(4, new EventNotification(4, second, 3, "commented"));
        await PublishAsync(5, new EventNotification(5, first, 4, "commented"));
        release.SetResult();
        (await socket.NextAsync()).ShouldBe($$"""{"position":1,"type":"decided","id":"{{first}}","version":3}""");
        (await socket.NextAsync()).ShouldBe($$"""{"position":1,"type":"commented","id":"{{second}}","version":3,"types":["requested","decided","commented"]}""");
        (await socket.NextAsync()).ShouldBe($$"""{"position":5,"type":"commented","id":"{{first}}","version":4}""");
    }

    private Task PublishAsync(long position, params EventNotification[] news) => hub.ReceiveAsync(news, position, CancellationToken.None);

    /// <summary>Lets the time pass until the next message is sent.</summary>
    private async Task<string> NextAfterAWhileAsync(TimeSpan? step = null)
    {
        var next = socket.NextAsync();
        await Eventually.Async(() =>
        {
            if (!next.IsCompleted)
                time.Advance(step ?? (SendInterval / 10));
            return next.IsCompleted;
        });
        return await next;
    }

    /// <summary>The server's end of a connection whose client only reads.</summary>
    private sealed class FakeSocket : WebSocket
    {
        private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

        private readonly Channel<string> sent = Channel.CreateUnbounded<string>();
        private readonly TaskCompletionSource sending = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private readonly TaskCompletionSource aborted = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private TaskCompletionSource? blocked;
        private WebSocketState state = WebSocketState.Open;

        public override WebSocketCloseStatus? CloseStatus => null;

        public override string? CloseStatusDescription => null;

        public override WebSocketState State => state;

        public override string? SubProtocol => null;

        /// <summary>The client does not read until the returned source is completed.</summary>
        public TaskCompletionSource Block() => blocked = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task UntilSendingAsync() => sending.Task.WaitAsync(Patience);

        public Task<string> NextAsync() => sent.Reader.ReadAsync().AsTask().WaitAsync(Patience);

        public override async Task SendAsync(ArraySegment<byte> buffer, WebSocketMessageType messageType, bool endOfMessage, CancellationToken cancellationToken)
        {
            if (blocked is { } release)
            {
                sending.TrySetResult();
                await release.Task.WaitAsync(cancellationToken);
            }

            sent.Writer.TryWrite(Encoding.UTF8.GetString(buffer));
        }

        public override async Task<WebSocketReceiveResult> ReceiveAsync(ArraySegment<byte> buffer, CancellationToken cancellationToken)
        {
            await aborted.Task.WaitAsync(cancellationToken);
            throw new WebSocketException(WebSocketError.ConnectionClosedPrematurely);
        }

        public override Task CloseAsync(WebSocketCloseStatus closeStatus, string? statusDescription, CancellationToken cancellationToken) => CloseOutputAsync(closeStatus, statusDescription, cancellationToken);

        public override Task CloseOutputAsync(WebSocketCloseStatus closeStatus, string? statusDescription, CancellationToken cancellationToken)
        {
            state = WebSocketState.Closed;
            return Task.CompletedTask;
        }

        public override void Abort() => aborted.TrySetResult();

        public override void Dispose()
        {
            // Holds nothing.
        }
    }

    /// <summary>Is not asked, because auditors see every approval.</summary>
    private sealed class NoAudiences : IAudienceReader
    {
        public Task<IReadOnlyDictionary<Guid, Audience>> AudiencesAsync(IReadOnlyCollection<Guid> ids, CancellationToken cancellationToken) => throw new NotSupportedException();
    }
}
