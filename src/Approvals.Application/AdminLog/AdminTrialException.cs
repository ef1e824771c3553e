namespace Approvals.Application.AdminLog;

/// <summary>Ends a trial write, and reports what the write would have changed.</summary>
public sealed class AdminTrialException(IReadOnlyList<AdminChange> changes) : AdminRollbackException("The trial write was rolled back.")
{
    public IReadOnlyList<AdminChange> Changes { get; } = changes;
}
