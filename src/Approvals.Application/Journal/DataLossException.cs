namespace Approvals.Application.Journal;

/// <summary>A rollback was refused because it would lose data. The database is unchanged.</summary>
public sealed class DataLossException(IReadOnlyList<DataLoss> losses) : Exception("The rollback would lose data, so nothing was changed.")
{
    public IReadOnlyList<DataLoss> Losses => losses;
}
