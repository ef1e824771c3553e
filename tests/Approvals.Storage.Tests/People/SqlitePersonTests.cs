using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.People;

public sealed class SqlitePersonTests : PersonContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
