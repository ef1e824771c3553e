using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Access;

[Trait("Tier", "CI")]
public sealed class SqliteMembershipReaderTests : MembershipContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
