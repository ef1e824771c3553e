using System.Globalization;

namespace Approvals.Application.Deliveries;

/// <summary>A channel with pending deliveries that have failed before or are long overdue.</summary>
/// <param name="Waiting">All pending deliveries of the channel, because those behind a failing one have no error of their own.</param>
/// <param name="Age">The age of the oldest delivery that has failed or is overdue.</param>
/// <param name="Error">The error of one of the deliveries. Null if no attempt has failed.</param>
public sealed record StuckChannel(string Channel, long Waiting, TimeSpan Age, string? Error)
{
    public static TimeSpan OverdueAfter { get; } = TimeSpan.FromMinutes(5);

    /// <summary>The sentence that the health check and the Deliveries page show.</summary>
    public string Describe()
    {
        var noun = Waiting == 1 ? "delivery is" : "deliveries are";
        var subject = string.Create(CultureInfo.InvariantCulture, $"{Waiting:N0} {Channel} {noun}");
        return Error is null ? $"{subject} waiting, and sending is overdue." : $"{subject} waiting after an error: {Error}";
    }
}
