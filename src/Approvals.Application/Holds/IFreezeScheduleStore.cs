using Approvals.Application.AdminLog;
using Approvals.Domain.Holds;

namespace Approvals.Application.Holds;

/// <summary>Stores freeze schedules. Each change commits together with its occurrences and its administration log entries.</summary>
public interface IFreezeScheduleStore
{
    /// <summary>Reads the schedules that have not been removed, oldest first.</summary>
    Task<IReadOnlyList<FreezeSchedule>> ListAsync(CancellationToken cancellationToken);

    /// <summary>Adds a schedule and its first occurrences, unless its ID or an identical schedule exists.</summary>
    /// <returns>The stored schedule.</returns>
    Task<(FreezeSchedule Schedule, bool IsNew)> AddAsync(FreezeSchedule schedule, AdminCall call, CancellationToken cancellationToken);

    /// <summary>Removes a schedule, and lifts its current and planned occurrences.</summary>
    /// <returns>False if the schedule never existed.</returns>
    Task<bool> RemoveAsync(Guid id, AdminCall call, CancellationToken cancellationToken);

    /// <summary>Stores the occurrences that are missing by the database's clock. Several nodes can call this concurrently.</summary>
    Task WriteOccurrencesAsync(CancellationToken cancellationToken);
}
