using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Contract;

[Trait("Tier", "Exhaustive")]
public sealed class PostgresDirectoryTests : DirectoryContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
