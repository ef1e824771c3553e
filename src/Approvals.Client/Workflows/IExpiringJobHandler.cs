using Approvals.Client.Starting;

namespace Approvals.Client.Workflows;

/// <summary>
/// A handler whose success can expire or be revoked. The orchestrator checks it before each job that depends on it, directly or indirectly.
/// </summary>
internal interface IExpiringJobHandler
{
    /// <returns>Null if the result is still valid. Otherwise, a failure with <see cref="JobResult.ErrorCode"/>.</returns>
    Task<JobResult?> CheckAsync(JobResult result, CancellationToken cancellationToken);

    /// <summary>Like <see cref="CheckAsync"/>, but also takes the result for the run with this key.</summary>
    Task<JobResult?> StartAsync(JobResult result, string runKey, CancellationToken cancellationToken);

    /// <summary>Creates the state of the waits that one job needs for this result.</summary>
    StartWait CreateWait(JobResult result, Action<string> report);

    /// <summary>Waits after a failure with a <see cref="JobResult.Obstacle"/>. A check or a start must follow.</summary>
    /// <returns>Null unless the wait failed.</returns>
    Task<JobResult?> WaitAsync(StartWait wait, ApprovalsException obstacle, CancellationToken cancellationToken);
}
