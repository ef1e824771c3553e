namespace Approvals.Storage.Backups;

/// <param name="Rows">The number of rows of each table.</param>
/// <param name="Retirement">Null for a trial, and if the source is a backup file, which is never changed.</param>
public sealed record CopyResult(IReadOnlyDictionary<string, long> Rows, RetirementResult? Retirement);
