using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Allowances;

[Trait("Tier", "CI")]
public sealed class PostgresAllowanceTests : AllowanceContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
