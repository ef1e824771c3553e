using Approvals.Domain;

namespace Approvals.Application.Holds;

/// <summary>Finds the requests that have their approvals and wait for a hold to end. IDs are returned in ascending order.</summary>
public interface IReadyRequests
{
    /// <summary>The requests that would be released if the freeze were lifted now.</summary>
    /// <param name="filter">Selects the requests to list and count; null selects all.</param>
    Task<LiftedRequests> ReleasedByAsync(Guid freeze, Func<Approval, bool>? filter, int limit, CancellationToken cancellationToken);

    /// <summary>The requests that the allowance of an approval made ready.</summary>
    Task<IReadOnlyList<Guid>> AllowedByAsync(Guid allowance, CancellationToken cancellationToken);

    /// <summary>One page of the requests whose recorded hold has ended, or that were ready before an incomplete restore.</summary>
    Task<IReadOnlyList<Guid>> ReleasableAsync(IReadOnlyList<short> shards, Guid after, int limit, CancellationToken cancellationToken);
}
