using Approvals.Storage.Tests.Support;
using Microsoft.Data.Sqlite;

namespace Approvals.Storage.Tests.PersonalData;

public sealed class SqlitePersonalDataTests : PersonalDataContract
{
    protected override string Old => "(unixepoch() - 8640000) * 1000";

    /// <summary>Another connection holds the lock of the file while both start.</summary>
    protected override async Task OverlapAsync(Func<Task> first, Func<Task> second)
    {
        await using var holder = new SqliteConnection(new SqliteConnectionStringBuilder { DataSource = ((SqliteFile)Database).Path, Pooling = false }.ConnectionString);
        await holder.OpenAsync();
        await using var transaction = await holder.BeginTransactionAsync();
        var (one, other) = (first(), second());
        await transaction.RollbackAsync();
        await Task.WhenAll(one, other);
    }

    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
