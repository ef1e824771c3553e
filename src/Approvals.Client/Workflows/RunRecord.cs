namespace Approvals.Client.Workflows;

/// <summary>The first line of the file.</summary>
/// <param name="Jobs">A hash of the jobs as they are written. Versions before 0.3.0 write and compare only this hash.</param>
/// <param name="Definition">A hash of the jobs that does not depend on formatting or order.</param>
/// <param name="Collector">The key with which the run collects its approvals. Versions before 0.4.0 omit and ignore it.</param>
/// <param name="Untimed">See <see cref="WorkflowHash.WithoutTimes"/>. Versions before 0.6.0 omit and ignore it.</param>
internal sealed record RunRecord(
    string Workflow, string Run, string Jobs, string? Definition = null, string? Collector = null, string? Untimed = null);
