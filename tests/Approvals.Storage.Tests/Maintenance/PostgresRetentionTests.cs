using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Maintenance;

[Trait("Tier", "CI")]
public sealed class PostgresRetentionTests : RetentionContract
{
    protected override string Old => "now() - interval '100 days'";

    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
