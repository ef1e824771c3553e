using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Access;

public sealed class SqliteAccessTokenTests : AccessTokenContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
