using Approvals.Application.Cluster;
using Approvals.Application.Deliveries;
using Approvals.Application.Preferences;
using Approvals.Application.Timers;

namespace Approvals.Channels.Deliveries;

/// <summary>The services that the dispatcher and all pools of a node share.</summary>
/// <param name="Owner">The owner of the leases: an id of this process.</param>
internal sealed record PoolServices(
    string Owner, ChannelsOptions Options, IDeliveryQueue Queue, OutcomeRules Rules, OutcomeWriter Outcomes, IShards Shards, DatabaseClock Clock, TimeProvider Time,
    DeliveryMetrics Metrics, IPreferenceStore Preferences);
