namespace Approvals.Channels.Deliveries;

/// <summary>The section <c>Channels:Delivery</c>: the limits of one node.</summary>
public sealed record DeliveryOptions
{
    /// <summary>The time between two polls, unless <see cref="PollPace"/> doubles it. Local events are handled immediately.</summary>
    public TimeSpan PollInterval { get; init; } = TimeSpan.FromMilliseconds(500);

    /// <summary>The longest duration of one attempt.</summary>
    public TimeSpan SendTimeout { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>
    /// How long only the node that leased a delivery may send it. The lease must be longer than an attempt with its database calls. When a node
    /// fails, its deliveries are sent again after this time.
    /// </summary>
    public TimeSpan Lease { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>How many messages one channel sends at the same time.</summary>
    public int Concurrency { get; init; } = 64;

    /// <summary>How many messages are sent to one destination at the same time.</summary>
    public int PerDestination { get; init; } = 16;

    /// <summary>For how many approvals deliveries are planned in one round.</summary>
    public int BatchSize { get; init; } = 200;
}
