namespace Approvals.Storage.Backups;

/// <param name="Carried">The number of records that were changed, by the kind of restriction.</param>
/// <param name="Unreadable">The kinds of restrictions that may be missing.</param>
/// <param name="Lost">The other changes since the backup. Null if the previous database was not read.</param>
public sealed record CarryOverResult(IReadOnlyDictionary<string, int> Carried, IReadOnlyCollection<string> Unreadable, RedoList? Lost)
{
    public bool IsComplete => Lost is not null && Unreadable.Count == 0;
}
