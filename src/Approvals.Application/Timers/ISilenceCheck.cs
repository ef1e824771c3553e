using Approvals.Domain;

namespace Approvals.Application.Timers;

/// <summary>Reads whether anyone could have objected, before a timeout approves a request.</summary>
public interface ISilenceCheck
{
    /// <returns>Why the timeout must reject the request instead; null if it may approve.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<string?> FindObstacleAsync(Approval approval, CancellationToken cancellationToken);
}
