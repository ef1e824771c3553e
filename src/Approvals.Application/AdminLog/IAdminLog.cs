namespace Approvals.Application.AdminLog;

/// <summary>Writes the administration log entries of changes that no store commits together with their entry.</summary>
public interface IAdminLog
{
    /// <summary>Skips a change whose <see cref="AdminChange.Key"/> is already in the log.</summary>
    /// <param name="approvalId">The administration request that permitted the changes. It is recorded, but not checked.</param>
    Task AppendAsync(AdminCall call, IReadOnlyList<AdminChange> changes, Guid? approvalId, CancellationToken cancellationToken);
}
