namespace Approvals.Client.Workflows;

/// <summary>A job whose command has failed without an interruption.</summary>
internal sealed record FailureRecord(string Job) : JournalRecord;
