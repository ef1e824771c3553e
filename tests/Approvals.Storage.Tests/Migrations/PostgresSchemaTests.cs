using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Migrations;

[Trait("Tier", "CI")]
public sealed class PostgresSchemaTests : SchemaContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.NewAsync();
}
