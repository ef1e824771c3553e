using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Journal;

public sealed class PostgresEventTests : EventContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
