using Approvals.Domain.Audit;

namespace Approvals.Application.Audit;

/// <summary>
/// Reads the administration log. All methods check no permissions, and throw <see cref="Journal.JournalUnavailableException"/> if the
/// database is unavailable.
/// </summary>
public interface IAdminLogReader
{
    /// <summary>Lists one page of entries, newest first.</summary>
    Task<AdminLogPage> ListAsync(AdminLogFilter filter, CancellationToken cancellationToken);

    /// <summary>
    /// Reads the entries after a position, oldest first. It includes entries that are appended meanwhile, so that every rewritten payload
    /// is followed by its erasure. A database that predates the log has no entries.
    /// </summary>
    IAsyncEnumerable<AdminRow> ReadAsync(long after, CancellationToken cancellationToken);

    /// <summary>Returns the newest entry at or before a position, or null if there is none.</summary>
    Task<AdminRow?> FindLastAsync(long upTo, CancellationToken cancellationToken);
}
