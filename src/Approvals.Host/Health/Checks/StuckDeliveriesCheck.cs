using System.Globalization;
using Approvals.Application.Deliveries;
using Approvals.Application.Health;
using Approvals.Host.Configuration;

namespace Approvals.Host.Health.Checks;

/// <summary>A few recent errors are a warning, because the next retry usually succeeds.</summary>
internal sealed class StuckDeliveriesCheck() : ServerCheck("stuck-deliveries", "Deliveries", "deliveries")
{
    private const int OutageSize = 10;

    private const string DispatcherRemedy = "make sure that a server is running, and fix the error that its log reports for Dispatcher";

    protected override string Remedy => "fix the channel and make sure that a server is running; the deliveries are retried automatically";

    protected override async Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token)
    {
        var deliveries = services.GetRequiredService<IRecentDeliveries>();
        // A failing dispatcher creates no deliveries, so only the outbox shows its failure.
        var overdue = await deliveries.CountOverdueMessagesAsync(token);
        if (overdue > 0)
            return CheckResult.Failing(DescribeOverdue(overdue)) with { Remedy = DispatcherRemedy };

        var stuck = await deliveries.StuckAsync(token);
        if (stuck.Count == 0)
            return CheckResult.Ok("no delivery is stuck");
        var text = string.Join(' ', stuck.Select(channel => channel.Describe()));
        return stuck.Any(IsOutage) ? CheckResult.Failing(text) : CheckResult.Warning(text);
    }

    private static string DescribeOverdue(long events) => string.Create(
        CultureInfo.InvariantCulture,
        $"the notifications for {events:N0} event(s) have not been prepared for over {StuckChannel.OverdueAfter.TotalMinutes} minutes");

    private static bool IsOutage(StuckChannel channel) =>
        channel.Error is not null && (channel.Waiting >= OutageSize || channel.Age >= StuckChannel.OverdueAfter);
}
