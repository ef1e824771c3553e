using Approvals.Actors;
using Approvals.Actors.Changes;
using Approvals.Actors.Notifications;
using Approvals.Api.Changes;
using Approvals.Application;
using Approvals.Application.Changes;
using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Api;
using Approvals.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Host.Tests.Changes;

/// <summary>Which clients get an event, and which have to read everything again.</summary>
public sealed class StreamHubTests : IAsyncLifetime
{
    /// <summary>Has not the role approver, so only the approval itself tells that he may see it.</summary>
    private static readonly Caller Sam = Some.Person("sam", Roles.Requester);

    private readonly InMemoryGateway world = new();
    private readonly EventStreamReader reader;
    private readonly StreamHub hub;

    public StreamHubTests()
    {
        // The reader's own clock stands still, so that only the test gives events to the hub.
        var still = new ManualTime();
        reader = new EventStreamReader(new EmptyEventLog(), new ChangeFeed(), new ActorOptions(), new BackgroundLoop(still, NullLogger<BackgroundLoop>.Instance), still);
        var audiences = new OneAudience(new Audience(Some.Requester.Self.Text, [Some.Ann.Self.Text, Some.Bob.Self.Text, Sam.Self.Text]));
        hub = new StreamHub(reader, new EmptyEventLog(), audiences, world, new NotificationSubscriptions(), NullLogger<StreamHub>.Instance);
    }

    public Task InitializeAsync() => reader.StartAsync(CancellationToken.None);

    public async Task DisposeAsync()
    {
        await reader.StopAsync(CancellationToken.None);
        reader.Dispose();
        hub.Dispose();
    }

    [Fact]
    public async Task Only_the_client_that_needed_the_approval_reloads_when_it_cannot_be_read()
    {
        var id = Guid.CreateVersion7();
        world.Store.Put(CommandSteps.Create(id, world.Now, Some.Create(Some.Request() with { Initiator = Sam.Self })).After);
        var (starter, approver, stranger) = (await JoinAsync(Sam), await JoinAsync(Some.Ann), await JoinAsync(Some.Cleo));

        world.Failure = new JournalUnavailableException("down");
        await hub.ReceiveAsync([new EventNotification(1, id, 1, "requested")], 1, CancellationToken.None);
        IsWoken(starter).ShouldBeTrue();
        ShouldGet(starter, isReset: true);
        IsWoken(approver).ShouldBeTrue();
        ShouldGet(approver, isReset: false, new StreamMessage("requested", id, 1));
        ShouldGet(stranger, isReset: false);
        hub.Position.ShouldBe(1L);

        world.Failure = null;
        await hub.ReceiveAsync([new EventNotification(2, id, 2, "vote-cast")], 2, CancellationToken.None);
        ShouldGet(starter, isReset: false, new StreamMessage("vote-cast", id, 2));
    }

    private async Task<StreamClient> JoinAsync(Caller caller)
    {
        var client = new StreamClient(caller);
        await hub.JoinAsync(client, CancellationToken.None);
        return client;
    }

    private static bool IsWoken(StreamClient client) => client.Filled.WaitAsync(CancellationToken.None).IsCompletedSuccessfully;

    private static void ShouldGet(StreamClient client, bool isReset, params StreamMessage[] messages)
    {
        var taken = client.Take();
        taken.IsReset.ShouldBe(isReset);
        taken.Messages.ShouldBe(messages);
    }

    private sealed class OneAudience(Audience audience) : IAudienceReader
    {
        public Task<IReadOnlyDictionary<Guid, Audience>> AudiencesAsync(IReadOnlyCollection<Guid> ids, CancellationToken cancellationToken) =>
            Task.FromResult<IReadOnlyDictionary<Guid, Audience>>(ids.ToDictionary(id => id, _ => audience));
    }
}
