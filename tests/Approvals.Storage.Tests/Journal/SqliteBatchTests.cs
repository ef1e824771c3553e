using Approvals.Storage.Journal;
using Approvals.Storage.Sqlite;
using Approvals.Storage.Tests.Support;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Journal;

public sealed class SqliteBatchTests : BatchContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();

    private protected override IBatchWriter NewWriter() => new SqliteBatchWriter(Services.GetRequiredService<SqliteDatabase>(), TimeProvider.System);
}
