using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Journal;

[Trait("Tier", "CI")]
public sealed class PostgresRowsTests : RowsContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
