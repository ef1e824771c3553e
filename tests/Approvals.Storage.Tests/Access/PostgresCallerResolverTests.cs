using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Access;

[Trait("Tier", "CI")]
public sealed class PostgresCallerResolverTests : CallerResolverContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
