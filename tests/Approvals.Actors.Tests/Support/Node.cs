using Akka.Actor;
using Approvals.Actors.Changes;
using Approvals.Actors.Entities;
using Approvals.Actors.Gateway;
using Approvals.Actors.Notifications;
using Approvals.Actors.Timers;
using Approvals.Application;
using Approvals.Application.Access;
using Approvals.Application.Cluster;
using Approvals.Application.Gateway;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Testing;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Actors.Tests.Support;

/// <summary>The actors and background services of one node, over a journal that several nodes may share.</summary>
internal sealed class Node : IAsyncDisposable
{
    private readonly CancellationTokenSource stopping = new();
    private readonly ActorSystem system;
    private readonly EntityMeters meters;
    private readonly List<Microsoft.Extensions.Hosting.BackgroundService> services = [];

    public Node(FakeJournal journal, FakeTimeProvider time, ActorOptions? options = null, ChangeFeed? feed = null)
    {
        Feed = feed ?? new ChangeFeed();
        Journal = journal;
        Time = time;
        Options = Patience.Apply(options);
        Clock = new DatabaseClock(time);
        Loop = new BackgroundLoop(time, NullLogger<BackgroundLoop>.Instance);
        Active = new ActiveEntities(time);
        var (reads, newIds) = (new StateReads(journal, Clock, time), new NewApprovalIds());
        meters = new EntityMeters(Active, reads);
        Gateway = new ApprovalGateway(newIds, new AllShards(), Options, time);
        var entity = new EntityServices
        {
            Journal = journal,
            Reads = reads,
            NewIds = newIds,
            Clock = Clock,
            Feed = Feed,
            DeliveryTrigger = new DeliveryTrigger(),
            OutOfOffice = () => OutOfOfficeRules.None,
            Silence = new EveryonePresent(),
            Active = Active,
            Meters = meters,
            Options = Options,
            Time = time,
            Log = NullLogger<ApprovalEntity>.Instance,
        };
        var config = VirtualScheduler.On(time).WithFallback(AkkaSettings.System).WithFallback(AkkaSettings.Journal);
        system = ActorSystem.Create("approvals", BootstrapSetup.Create().WithConfig(config).And(new JournalSetup(journal, reads, newIds, Clock, Options)));
        Gateway.Attach(LocalEntities.Start(system, entity));
    }

    public FakeJournal Journal { get; }

    public FakeTimeProvider Time { get; }

    public ActorOptions Options { get; }

    public DatabaseClock Clock { get; }

    public IShards Shards { get; init; } = new AllShards();

    public ChangeFeed Feed { get; }

    public DueQueue DueTimers { get; } = new();

    public BackgroundLoop Loop { get; }

    public ActiveEntities Active { get; }

    public ApprovalGateway Gateway { get; }

    public Task<CommandResult> Ask(Guid id, ApprovalCommand command) => Gateway.AskAsync(id, command, CancellationToken.None);

    public async Task<Guid> Created(ApprovalCommand? create = null)
    {
        var id = Gateway.NewId();
        (await Ask(id, create ?? Some.Create())).Changed.ShouldBeTrue();
        return id;
    }

    /// <summary>Asks idle entities to end now. Returns when the request has been sent to all of them.</summary>
    public Task SweepAsync()
    {
        var passivation = system.ActorSelection("/user/passivation");
        passivation.Tell(Passivation.CheckIdle.Instance);
        return passivation.Ask<ActorIdentity>(new Identify(null));
    }

    /// <summary>Starts the processing of due timers, and with <paramref name="scan"/> the scan for timers of passive approvals.</summary>
    public async Task StartTimers(bool scan = true)
    {
        services.Add(new DueProcessor(DueTimers, Gateway, Clock, Options, Loop));
        if (scan)
        {
            services.Add(new DueScanner(Journal, Shards, DueTimers, Clock, Options, Loop, Time));
            services.Add(new OverdueScanner(Journal, Shards, DueTimers, Clock, Options, Loop, Time));
            services.Add(new MovingShardScanner(Journal, Shards, DueTimers, Clock, Options, Loop, Time));
        }

        foreach (var service in services)
            await service.StartAsync(stopping.Token);
    }

    public async ValueTask DisposeAsync()
    {
        await stopping.CancelAsync();
        foreach (var service in services)
            await service.StopAsync(CancellationToken.None);
        await system.Terminate();
        Gateway.Dispose();
        meters.Dispose();
        stopping.Dispose();
    }
}
