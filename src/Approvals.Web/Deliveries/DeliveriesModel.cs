using Approvals.Api.Deliveries;
using Approvals.Application.Deliveries;

namespace Approvals.Web.Deliveries;

/// <param name="Titles">The titles of the deliveries' requests, by id.</param>
public sealed record DeliveriesModel(DeliveryQuery Query, DeliveryList Found, IReadOnlyDictionary<Guid, string> Titles, DeliveryFailures Failures, DateTimeOffset Now)
{
    /// <summary>The number of deliveries that the operator has just queued again, or null.</summary>
    public int? Retried { get; init; }

    /// <summary>The names of the configured channels.</summary>
    public IReadOnlyList<string> Channels { get; init; } = [];

    public IReadOnlyList<StuckChannel> Stuck { get; init; } = [];

    /// <summary>The query string that selects a channel, or all channels for null.</summary>
    public static QueryString QueryOf(string? channel) => channel is null ? QueryString.Empty : QueryString.Create("channel", channel);
}
