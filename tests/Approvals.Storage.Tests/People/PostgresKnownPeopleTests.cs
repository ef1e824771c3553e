using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.People;

[Trait("Tier", "CI")]
public sealed class PostgresKnownPeopleTests : KnownPeopleContract
{
    protected override string TwoHoursEarlier => "seen_at - interval '2 hours'";

    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
