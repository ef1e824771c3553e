using System.Diagnostics.Metrics;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.TestKit.Xunit2;
using Approvals.Actors.Changes;
using Approvals.Actors.Entities;
using Approvals.Actors.Gateway;
using Approvals.Actors.Messages;
using Approvals.Actors.Notifications;
using Approvals.Application.Access;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Testing;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Actors.Tests.Support;

/// <summary>Base of tests with an actor system, the journal plugin over a <see cref="FakeJournal"/>, and one parent actor of entities.</summary>
[Collection(InVirtualTime.Name)]
public abstract class EntityTestKit : TestKit
{
    private readonly EntityMeters meters;

    private protected EntityTestKit(ActorOptions? options = null)
        : this(new TestServices(Patience.Apply(options)))
    {
    }

    private EntityTestKit(TestServices services)
        : base(services.Setup)
    {
        meters = new EntityMeters(services.Active, services.Reads);
        (Journal, Time, Active, GeneratedIds, Clock) = (services.Journal, services.Time, services.Active, services.GeneratedIds, services.Clock);
        Services = new EntityServices
        {
            Journal = services.Journal,
            Reads = services.Reads,
            NewIds = services.GeneratedIds,
            Clock = services.Clock,
            Feed = new ChangeFeed(),
            DeliveryTrigger = new DeliveryTrigger(),
            OutOfOffice = () => OutOfOfficeRules.None,
            Silence = new EveryonePresent(),
            Active = services.Active,
            Meters = meters,
            Options = services.Options,
            Time = services.Time,
            Log = Log,
        };
        Entities = LocalEntities.Start(Sys, Services);
    }

    private protected FakeJournal Journal { get; }

    private protected FakeTimeProvider Time { get; }

    private protected ActiveEntities Active { get; }

    private protected NewApprovalIds GeneratedIds { get; }

    private protected DatabaseClock Clock { get; }

    private protected EntityServices Services { get; }

    private protected new CollectingLogger<ApprovalEntity> Log { get; } = new();

    protected IActorRef Entities { get; }

    protected override void AfterAll()
    {
        base.AfterAll();
        meters.Dispose();
    }

    /// <summary>Reads an observable instrument of this test's entities.</summary>
    /// <param name="label">The value of the instrument's only label; null if it has none.</param>
    private protected long Measure(string name, string? label = null)
    {
        long? measured = null;
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Meter == meters.Meter && instrument.Name == name)
                listener.EnableMeasurementEvents(instrument);
        };
        listener.SetMeasurementEventCallback<int>((_, value, _, _) => measured = value);
        listener.SetMeasurementEventCallback<long>((_, value, tags, _) => measured = Equals(tags[0].Value, label) ? value : measured);
        listener.Start();
        listener.RecordObservableInstruments();
        return measured.ShouldNotBeNull();
    }

    private protected void Ask(Guid id, ApprovalCommand command, IActorRef sender) => Entities.Tell(Execute(id, command), sender);

    private protected static ExecuteCommand Execute(Guid id, ApprovalCommand command) => new(id, command, Guid.NewGuid(), DateTimeOffset.MaxValue);

    private protected Task<object> AskAsync(Guid id, ApprovalCommand command) => AskAsync(Execute(id, command));

    /// <summary>Sends the command again if it reached an entity that was ending, as the gateway does.</summary>
    private protected Task<object> AskSuccessorAsync(Guid id, ApprovalCommand command) => CommandAttempt.AskAsync(() => Entities, Execute(id, command), Patience.Deadline);

    private protected async Task<object> AskAsync(ExecuteCommand execute) => await AskAsync(Entities, execute);

    private protected static async Task<object> AskAsync(IActorRef entities, ExecuteCommand execute) => await entities.Ask<object>(execute, Patience.Deadline);

    private protected async Task<Guid> CreateAsync(ApprovalCommand? create = null)
    {
        var id = Guid.CreateVersion7();
        (await AskAsync(id, create ?? Some.Create())).ShouldBeOfType<CommandReply>().Changed.ShouldBeTrue();
        return id;
    }

    private sealed class TestServices
    {
        public TestServices(ActorOptions options)
        {
            Options = options;
            Journal = new FakeJournal(Time);
            Clock = new DatabaseClock(Time);
            Active = new ActiveEntities(Time);
            Reads = new StateReads(Journal, Clock, Time);
            var config = VirtualScheduler.On(Time).WithFallback(AkkaSettings.System).WithFallback(AkkaSettings.Journal);
            Setup = BootstrapSetup.Create().WithConfig(config).And(new JournalSetup(Journal, Reads, GeneratedIds, Clock, options));
        }

        public ActorOptions Options { get; }

        public FakeTimeProvider Time { get; } = new(new DateTimeOffset(2026, 1, 1, 12, 0, 0, TimeSpan.Zero));

        public FakeJournal Journal { get; }

        public DatabaseClock Clock { get; }

        public ActiveEntities Active { get; }

        public NewApprovalIds GeneratedIds { get; } = new();

        public StateReads Reads { get; }

        public ActorSystemSetup Setup { get; }
    }
}
