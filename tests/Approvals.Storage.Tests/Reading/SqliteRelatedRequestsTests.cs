using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Reading;

[Trait("Tier", "CI")]
public sealed class SqliteRelatedRequestsTests : RelatedRequestsContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
