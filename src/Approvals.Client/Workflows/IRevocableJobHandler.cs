namespace Approvals.Client.Workflows;

/// <summary>A handler whose successful result can be withdrawn. The orchestrator checks it before each job that depends on it, directly or indirectly.</summary>
internal interface IRevocableJobHandler
{
    /// <returns>The failure that replaces the result; null if the result was not withdrawn.</returns>
    Task<JobResult?> FindRevocationAsync(JobResult result, Action<string> report, CancellationToken cancellationToken);
}
