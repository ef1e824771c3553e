using Approvals.Application.Cluster;

namespace Approvals.Application.TwoPerson;

/// <summary>Keeps two-person administration from running beside an older version, which would let one operator change the rules.</summary>
public sealed class AdminUpgradeGuard(AdminOptions options, IOlderVersions older)
{
    /// <exception cref="InvalidOperationException">An older node is running, so this node must not start.</exception>
    public async Task ShutOutOlderVersionsAsync(CancellationToken cancellationToken)
    {
        if (!options.IsEnabled)
            return;
        try
        {
            await older.ShutOutAsync(NewFeature.Administration, cancellationToken);
        }
        catch (OlderVersionException running)
        {
            const string Advice = "Approvals:Admin is set, but a node is running an older version that cannot enforce it. "
                + "Upgrade every node, then add the setting.";
            throw new InvalidOperationException(Advice, running);
        }
    }
}
