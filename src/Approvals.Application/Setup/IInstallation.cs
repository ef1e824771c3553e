namespace Approvals.Application.Setup;

public interface IInstallation
{
    /// <summary>True if a version before 0.3.0 created the database, so that <c>Channels:Default</c> defaults to in-app only.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<bool> KeepsInAppDefaultAsync(CancellationToken cancellationToken);
}
