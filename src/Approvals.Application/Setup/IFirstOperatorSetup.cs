namespace Approvals.Application.Setup;

/// <summary>Setup links are valid only until a person has signed in or voted, by any route.</summary>
public interface IFirstOperatorSetup
{
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<bool> IsOpenAsync(CancellationToken cancellationToken);
}
