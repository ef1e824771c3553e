using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Maintenance;

[Trait("Tier", "CI")]
public sealed class PostgresReadModelTests : ReadModelContract
{
    private protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
