using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.People;

[Trait("Tier", "CI")]
public sealed class PostgresPersonTests : PersonContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
