using Approvals.Domain.NamedPolicies;

namespace Approvals.Application.PolicyNotices;

/// <summary>
/// The notices of policy changes. They are derived from the stored changes, so none is lost, even if an older node made the change. All
/// methods throw <see cref="Journal.JournalUnavailableException"/> if the database is unavailable.
/// </summary>
public interface IPolicyNoticeQueue
{
    /// <summary>The oldest changes that have no deliveries yet. The first version of a policy needs none.</summary>
    Task<IReadOnlyList<PolicyChangeId>> FindUnplannedAsync(int limit, CancellationToken cancellationToken);

    Task<PolicyNotice> ReadAsync(PolicyChangeId change, CancellationToken cancellationToken);

    /// <summary>Stores the deliveries of a change, unless another node already has.</summary>
    Task PlanAsync(PolicyChangeId change, IReadOnlyList<NoticeDelivery> deliveries, CancellationToken cancellationToken);

    /// <summary>Takes the next due delivery, which becomes due again after <paramref name="lease"/>. Returns null if none is due.</summary>
    Task<NoticeDelivery?> LeaseAsync(TimeSpan lease, CancellationToken cancellationToken);

    /// <param name="failure">Null if the notice was sent.</param>
    /// <param name="retryAfter">Null if there is no further attempt.</param>
    Task CompleteAsync(NoticeDelivery delivery, string? failure, TimeSpan? retryAfter, CancellationToken cancellationToken);

    /// <summary>Removes finished deliveries that are older than <paramref name="age"/>.</summary>
    Task RemoveOldAsync(TimeSpan age, CancellationToken cancellationToken);
}
