using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Reading;

public sealed class SqliteInboxModelTests : InboxModelContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
