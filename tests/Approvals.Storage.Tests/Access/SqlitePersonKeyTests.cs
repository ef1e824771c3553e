using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Access;

public sealed class SqlitePersonKeyTests : PersonKeyContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
