using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Reading;

[Trait("Tier", "CI")]
public sealed class PostgresRelatedRequestsTests : RelatedRequestsContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
