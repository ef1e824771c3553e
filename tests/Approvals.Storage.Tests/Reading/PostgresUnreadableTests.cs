using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Reading;

[Trait("Tier", "CI")]
public sealed class PostgresUnreadableTests : UnreadableContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
