using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Access;

[Trait("Tier", "CI")]
public sealed class PostgresMembershipReaderTests : MembershipContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
