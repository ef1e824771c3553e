namespace Approvals.Application.Deliveries;

/// <summary>A summary of recently failed deliveries.</summary>
/// <param name="GroupsWithoutAddress">The groups that a channel could not deliver to, because they have no address.</param>
public sealed record DeliveryFailures(long Count, IReadOnlyList<string> GroupsWithoutAddress)
{
    public static TimeSpan Window { get; } = TimeSpan.FromHours(24);
}
