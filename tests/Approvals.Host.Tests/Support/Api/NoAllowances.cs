using Approvals.Application.Allowances;
using Approvals.Application.Journal;
using Approvals.Application.People;
using Approvals.Domain;
using Approvals.Domain.Principals;

namespace Approvals.Host.Tests.Support.Api;

/// <summary>Nobody has allowed anything, and nothing is known of the rights of people.</summary>
internal sealed class NoAllowances : IAllowances, IStandingRights, IWaitingRequestObserver
{
    public Task<IReadOnlyList<Approval.Decided>> CoveringAsync(string call, string? key, CancellationToken cancellationToken) => Task.FromResult<IReadOnlyList<Approval.Decided>>([]);

    public Task<IReadOnlyList<Approval.Decided>> OfAsync(Principal person, CancellationToken cancellationToken) => Task.FromResult<IReadOnlyList<Approval.Decided>>([]);

    public Task<IReadOnlyList<Approval.Decided>> OutdatedAsync(string policy, int version, CancellationToken cancellationToken) => Task.FromResult<IReadOnlyList<Approval.Decided>>([]);

    public Task<IReadOnlyList<Approval.Decided>> RestoredAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Approval.Decided>>([]);

    public Task<IReadOnlyList<Guid>> OpenAsync(CancellationToken cancellationToken) => Task.FromResult<IReadOnlyList<Guid>>([]);

    public Task<IReadOnlyList<Guid>> WaitingAsync(Approval.Decided granting, CancellationToken cancellationToken) => Task.FromResult<IReadOnlyList<Guid>>([]);

    public void Committed(JournalEntry entry, IReadOnlyList<DecisionResult> results) => throw new NotSupportedException();

    public void Failed(Guid granting, Exception failure) => throw new InvalidOperationException("Approving waiting requests failed.", failure);

    public Task<KnownRights?> FindNewestAsync(Principal person, CancellationToken cancellationToken) => Task.FromResult<KnownRights?>(null);
}
