using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Access;

[Trait("Tier", "CI")]
public sealed class PostgresAccessTokenTests : AccessTokenContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
