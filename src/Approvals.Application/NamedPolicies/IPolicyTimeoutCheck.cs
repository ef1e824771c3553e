using Approvals.Domain.NamedPolicies;

namespace Approvals.Application.NamedPolicies;

/// <summary>Finds out whether the timeouts of a policy can approve with today's approvers.</summary>
public interface IPolicyTimeoutCheck
{
    /// <returns>Null if the policy does not approve on timeout, or if its timeouts can approve today.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<PolicyWarning?> FindAsync(NamedPolicy policy, CancellationToken cancellationToken);
}
