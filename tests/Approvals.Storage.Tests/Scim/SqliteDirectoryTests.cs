using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Scim;

public sealed class SqliteDirectoryTests : DirectoryContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
