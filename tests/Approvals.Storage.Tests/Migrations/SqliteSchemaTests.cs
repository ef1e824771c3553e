using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Migrations;

public sealed class SqliteSchemaTests : SchemaContract
{
    protected override Task<Database> NewDatabaseAsync() => Task.FromResult<Database>(new SqliteFile());
}
