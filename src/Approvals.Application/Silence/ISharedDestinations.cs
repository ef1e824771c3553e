using Approvals.Domain.Principals;

namespace Approvals.Application.Silence;

/// <summary>What the settings say about mailing lists and chat channels, for a trial request that has no deliveries.</summary>
public interface ISharedDestinations
{
    /// <summary>The groups that have a shared destination on one of the channels.</summary>
    /// <param name="channels">Null for the default channels.</param>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<IReadOnlyList<Principal>> FindAsync(
        IReadOnlyList<Principal> groups, IReadOnlyList<string>? channels, CancellationToken cancellationToken);
}
