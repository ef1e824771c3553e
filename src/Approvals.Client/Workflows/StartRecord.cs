namespace Approvals.Client.Workflows;

/// <summary>A job whose command is about to start.</summary>
/// <param name="Approvals">The request of each approval job that the job runs under.</param>
internal sealed record StartRecord(string Job, IReadOnlyDictionary<string, Guid> Approvals, bool SafeToRepeat) : JournalRecord;
