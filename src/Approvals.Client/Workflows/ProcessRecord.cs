namespace Approvals.Client.Workflows;

/// <summary>The process that runs a job's command. The start time distinguishes it from a later process with the same ID.</summary>
internal sealed record ProcessRecord(string Job, int Id, DateTime StartedAt) : JournalRecord;
