using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Requests;
using Approvals.Domain.Starting;

namespace Approvals.Testing;

public sealed class NoStartGroups : IStartGroups
{
    public Task<StartGroup?> FindAsync(Approval approval, CancellationToken cancellationToken) => Task.FromResult<StartGroup?>(null);

    public Task<GroupRuns> FindRunsAsync(string key, Approval? before, CancellationToken cancellationToken) =>
        Task.FromResult(GroupRuns.None);

    public Task<CommitRuns> FindCommitRunsAsync(string service, string commit, CancellationToken cancellationToken) =>
        Task.FromResult(CommitRuns.None);

    public Task<IReadOnlyList<Deployment>> FindStartedGroupsAsync(
        string service, string environment, CancellationToken cancellationToken) => Task.FromResult<IReadOnlyList<Deployment>>([]);

    public Task<IReadOnlyList<Approval>> FindSinceLastStartAsync(
        Approval approval, StartGroup group, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Approval>>([]);

    public Task<IReadOnlyList<BlockingRun>> FindBlockingRunsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<BlockingRun>>([]);
}
