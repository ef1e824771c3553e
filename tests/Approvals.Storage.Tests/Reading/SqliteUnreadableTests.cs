using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Reading;

public sealed class SqliteUnreadableTests : UnreadableContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
