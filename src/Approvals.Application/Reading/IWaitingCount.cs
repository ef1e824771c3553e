using Approvals.Domain.Principals;

namespace Approvals.Application.Reading;

/// <summary>Counts the requests that wait for a user's vote.</summary>
public interface IWaitingCount
{
    /// <summary>Counting stops here, because every open page asks.</summary>
    const int Max = 100;

    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<int> CountAsync(Caller reader, CancellationToken cancellationToken);
}
