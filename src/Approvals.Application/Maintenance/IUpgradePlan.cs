namespace Approvals.Application.Maintenance;

public interface IUpgradePlan
{
    /// <summary>Every step that the database still needs, in order. Changes nothing, and throws if it cannot be upgraded.</summary>
    Task<IReadOnlyList<UpgradeStep>> ReadAsync(CancellationToken cancellationToken);
}
