using Approvals.Application.Cluster;
using Approvals.Host.Configuration;

namespace Approvals.Host.Operations;

/// <summary>Prevents startup while an older node is running that cannot enforce one of this node's settings.</summary>
public sealed class UpgradeGuard(ServiceSettings settings, IOlderVersions older)
{
    /// <exception cref="InvalidOperationException">An older node is running, so this node must not start.</exception>
    public async Task ShutOutOlderVersionsAsync(CancellationToken cancellationToken)
    {
        // The newest feature comes first, so that a refused start does not prevent a rollback.
        if (settings.Retention.Minimum > TimeSpan.Zero)
            await ShutOutAsync(NewFeature.Governance, "Retention:Minimum", cancellationToken);
        if (settings.Auth.Workloads.Count > 0)
            await ShutOutAsync(NewFeature.Workloads, "Auth:Workloads", cancellationToken);
        if (settings.Approvals.Admin.IsEnabled)
            await ShutOutAsync(NewFeature.Administration, "Approvals:Admin", cancellationToken);
    }

    private async Task ShutOutAsync(NewFeature feature, string setting, CancellationToken cancellationToken)
    {
        try
        {
            await older.ShutOutAsync(feature, cancellationToken);
        }
        catch (OlderVersionException running)
        {
            var advice = $"{setting} is set, but a node is running an older version that cannot enforce it. "
                + "Upgrade every node, then add the setting.";
            throw new InvalidOperationException(advice, running);
        }
    }
}
