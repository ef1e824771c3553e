using Approvals.Domain;
using Approvals.Domain.Requests;
using Approvals.Domain.Starting;

namespace Approvals.Application.Reading;

/// <summary>Reads concurrency groups. A state that was read by its ID already has its own.</summary>
public interface IStartGroups
{
    /// <summary>The most earlier requests that a method returns.</summary>
    const int Limit = 50;

    /// <summary>The group, with its <see cref="StartGroup.Baseline"/> if the request needs one.</summary>
    /// <returns>Null, without a query, if the request is in no group.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<StartGroup?> FindAsync(Approval approval, CancellationToken cancellationToken);

    /// <summary>The live run of a group, the runs after it, and the requests that can still start.</summary>
    /// <param name="key">See <see cref="GroupKey"/>.</param>
    /// <param name="before">The request whose predecessors are read; null for a request that would be created now.</param>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<GroupRuns> FindRunsAsync(string key, Approval? before, CancellationToken cancellationToken);

    /// <summary>The runs of one commit in all groups of a service.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<CommitRuns> FindCommitRunsAsync(string service, string commit, CancellationToken cancellationToken);

    /// <summary>The groups of a service in one environment that have had a run. Only a first rollback needs this slow read.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<IReadOnlyList<Deployment>> FindStartedGroupsAsync(string service, string environment, CancellationToken cancellationToken);

    /// <summary>The earlier requests of the group since its last start, in any state and with their comments, newest first.</summary>
    /// <param name="group">The request's group.</param>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<IReadOnlyList<Approval>> FindSinceLastStartAsync(Approval approval, StartGroup group, CancellationToken cancellationToken);

    /// <summary>The runs that others wait for, oldest first. A dead run stays listed after the waiting approval has expired.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<IReadOnlyList<BlockingRun>> FindBlockingRunsAsync(CancellationToken cancellationToken);
}
