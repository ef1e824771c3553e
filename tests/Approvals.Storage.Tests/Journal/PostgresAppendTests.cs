using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Journal;

public sealed class PostgresAppendTests : AppendContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
