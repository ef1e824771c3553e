namespace Approvals.Client.Workflows;

/// <summary>
/// A handler whose success can expire or be revoked. The orchestrator checks it before each job that depends on it, directly or indirectly.
/// </summary>
internal interface IExpiringJobHandler
{
    /// <returns>Null if the result is still valid. Otherwise, a failure with <see cref="JobResult.ErrorCode"/>.</returns>
    Task<JobResult?> CheckAsync(JobResult result, CancellationToken cancellationToken);

    /// <summary>Waits until no freeze covers the result. A check must follow.</summary>
    /// <returns>Null unless the wait failed.</returns>
    Task<JobResult?> WaitForStartAsync(JobResult result, CancellationToken cancellationToken);

    /// <summary>Takes the result for this run. A check must follow, which reports an expiration or a revocation.</summary>
    /// <returns>Null unless another run has used the result or the call failed.</returns>
    Task<JobResult?> CollectAsync(JobResult result, string collector, CancellationToken cancellationToken);
}
