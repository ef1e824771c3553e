using Approvals.Actors.Changes;
using Approvals.Actors.Notifications;
using Approvals.Application.Access;
using Approvals.Application.Journal;
using Approvals.Application.Silence;
using Approvals.Application.Timers;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Approvals.Actors.Entities;

/// <summary>The services that all entities share.</summary>
internal sealed record EntityServices
{
    public required IJournal Journal { get; init; }

    public required StateReads Reads { get; init; }

    public required NewApprovalIds NewIds { get; init; }

    public required DatabaseClock Clock { get; init; }

    public required ChangeFeed Feed { get; init; }

    public required DeliveryTrigger DeliveryTrigger { get; init; }

    public required Func<OutOfOfficeRules> OutOfOffice { get; init; }

    public required ActiveEntities Active { get; init; }

    public required EntityMeters Meters { get; init; }

    public required ActorOptions Options { get; init; }

    public required TimeProvider Time { get; init; }

    public required ILogger<ApprovalEntity> Log { get; init; }

    /// <summary>Null in a process that does not know the voters, where a timeout never approves.</summary>
    public ISilenceEvidenceReader? Silence { get; init; }

    /// <summary>True for stand-ins, which stop when another writer has committed.</summary>
    public bool IsStandIn { get; init; }

    public static EntityServices From(IServiceProvider provider) => new()
    {
        Journal = provider.GetRequiredService<IJournal>(),
        Reads = provider.GetRequiredService<StateReads>(),
        NewIds = provider.GetRequiredService<NewApprovalIds>(),
        Clock = provider.GetRequiredService<DatabaseClock>(),
        Feed = provider.GetRequiredService<ChangeFeed>(),
        DeliveryTrigger = provider.GetRequiredService<DeliveryTrigger>(),
        OutOfOffice = provider.GetRequiredService<AccessCache>().GetOutOfOffice,
        Silence = provider.GetService<ISilenceEvidenceReader>(),
        Active = provider.GetRequiredService<ActiveEntities>(),
        Meters = provider.GetRequiredService<EntityMeters>(),
        Options = provider.GetRequiredService<ActorOptions>(),
        Time = provider.GetRequiredService<TimeProvider>(),
        Log = provider.GetRequiredService<ILogger<ApprovalEntity>>(),
    };
}
