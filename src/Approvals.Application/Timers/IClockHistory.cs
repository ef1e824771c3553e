namespace Approvals.Application.Timers;

/// <summary>Compares the database's clock with the times that it has already shown.</summary>
public interface IClockHistory
{
    /// <summary>Null unless the clock went back within the last day and has not caught up.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<ClockSetback?> FindSetbackAsync(CancellationToken cancellationToken);
}
