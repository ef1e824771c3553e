using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Access;

public sealed class SqliteCallerResolverTests : CallerResolverContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
