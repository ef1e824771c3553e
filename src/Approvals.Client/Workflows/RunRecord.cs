namespace Approvals.Client.Workflows;

/// <summary>The first line of the file.</summary>
/// <param name="Jobs">A hash of the jobs as they are written. A journal from before 0.3.0 has only this hash.</param>
/// <param name="Definition">A hash of the jobs that does not depend on formatting or order.</param>
/// <param name="Collector">The key with which the run collects its approvals; null in a journal from before 0.4.0.</param>
/// <param name="Untimed">See <see cref="WorkflowHash.WithoutTimes"/>. Null in a journal from before 0.6.0.</param>
/// <param name="Secret">See <see cref="RunJournal.Secret"/>.</param>
internal sealed record RunRecord(
    string Workflow, string Run, string Jobs, string? Definition = null, string? Collector = null, string? Untimed = null,
    string? Secret = null);
