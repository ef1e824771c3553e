using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Deliveries;

public sealed class PostgresConfirmTokenTests : ConfirmTokenContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
