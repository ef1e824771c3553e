namespace Approvals.Application.Setup;

/// <summary>The state of the first-run checklist. All methods throw <see cref="Journal.JournalUnavailableException"/> if the database is unavailable.</summary>
public interface ISetupChecklist
{
    /// <returns>Null if the checklist was dismissed, or if the installation is not new.</returns>
    Task<SetupProgress?> ReadAsync(CancellationToken cancellationToken);

    Task DismissAsync(CancellationToken cancellationToken);
}
