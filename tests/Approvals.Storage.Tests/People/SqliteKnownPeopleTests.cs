using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.People;

public sealed class SqliteKnownPeopleTests : KnownPeopleContract
{
    protected override string TwoHoursEarlier => "seen_at - 7200000";

    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
