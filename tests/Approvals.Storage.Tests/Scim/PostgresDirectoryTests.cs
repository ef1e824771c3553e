using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Scim;

[Trait("Tier", "CI")]
public sealed class PostgresDirectoryTests : DirectoryContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
