using Approvals.Application.Cluster;
using Approvals.Application.Deliveries;
using Approvals.Application.Preferences;
using Approvals.Application.Timers;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.Deliveries;

/// <summary>The services that the dispatcher and all pools of a node share.</summary>
internal sealed record PoolServices
{
    /// <summary>The owner of the leases: an id of this process.</summary>
    public required string Owner { get; init; }

    public required ChannelsOptions Options { get; init; }

    public required IDeliveryQueue Queue { get; init; }

    public required OutcomeRules Rules { get; init; }

    public required OutcomeWriter Outcomes { get; init; }

    public required IShards Shards { get; init; }

    public required DatabaseClock Clock { get; init; }

    public required TimeProvider Time { get; init; }

    public required DeliveryMetrics Metrics { get; init; }

    public required IPreferenceStore Preferences { get; init; }

    public static PoolServices From(IServiceProvider provider, string owner) => new()
    {
        Owner = owner,
        Options = provider.GetRequiredService<ChannelsOptions>(),
        Queue = provider.GetRequiredService<IDeliveryQueue>(),
        Rules = provider.GetRequiredService<OutcomeRules>(),
        Outcomes = provider.GetRequiredService<OutcomeWriter>(),
        Shards = provider.GetRequiredService<IShards>(),
        Clock = provider.GetRequiredService<DatabaseClock>(),
        Time = provider.GetRequiredService<TimeProvider>(),
        Metrics = provider.GetRequiredService<DeliveryMetrics>(),
        Preferences = provider.GetRequiredService<IPreferenceStore>(),
    };
}
