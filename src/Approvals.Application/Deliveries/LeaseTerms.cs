namespace Approvals.Application.Deliveries;

/// <summary>What a node can take.</summary>
/// <param name="Owner">Identifies this process.</param>
/// <param name="Lease">How long the node has for a delivery.</param>
/// <param name="Capacities">How many deliveries each channel can take.</param>
/// <param name="PerDestination">The most deliveries to one destination at a time.</param>
public sealed record LeaseTerms(string Owner, TimeSpan Lease, IReadOnlyList<ChannelCapacity> Capacities, int PerDestination)
{
    /// <summary>Destinations that take nothing at this moment.</summary>
    public IReadOnlyCollection<DestinationKey> Busy { get; init; } = [];

    /// <summary>Destinations that have failed or are slow. They get one decision at a time, to find out whether they work again.</summary>
    public IReadOnlyCollection<DestinationKey> DecisionsOnly { get; init; } = [];
}
