using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Access;

[Trait("Tier", "CI")]
public sealed class PostgresWorkloadTests : WorkloadContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.NewAsync();
}
