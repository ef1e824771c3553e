using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Keys;

[Trait("Tier", "CI")]
public sealed class PostgresKeyTests : KeyContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
