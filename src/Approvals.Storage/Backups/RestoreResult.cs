namespace Approvals.Storage.Backups;

/// <param name="Database">The restored file.</param>
/// <param name="PreviousFolder">The folder that holds the previous database; null if there was none.</param>
/// <param name="Redo">Null if there was no previous database.</param>
/// <param name="RedoFile">The file with the complete list; null if it could not be written.</param>
public sealed record RestoreResult(string Database, string? PreviousFolder, RedoList? Redo, string? RedoFile)
{
    public required CarryOverResult CarryOver { get; init; }
}
