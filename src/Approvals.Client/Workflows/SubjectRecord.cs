namespace Approvals.Client.Workflows;

/// <summary>What an approval job asks for. The record replaces any earlier success of that job.</summary>
/// <param name="Hash">See <see cref="CoveredCommands.Hash"/>.</param>
/// <param name="Commands">A hash of each covered job's description, by job ID.</param>
/// <param name="Files">The digests of each handler's files, by the handler's first job type.</param>
/// <param name="Outputs">A hash of the values of <c>contextFrom</c>; null if there are none.</param>
/// <param name="ChangedFiles">The files that have changed since these values were produced, or since the job first asked.</param>
internal sealed record SubjectRecord(
    string Job, string Hash, Dictionary<string, string> Commands, Dictionary<string, Dictionary<string, string>> Files, string? Outputs,
    IReadOnlyList<string> ChangedFiles) : JournalRecord;
