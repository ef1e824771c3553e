using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Reading;

public sealed class PostgresInboxModelTests : InboxModelContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
