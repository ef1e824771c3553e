using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Announcements;

public sealed class SqlitePolicyAnnouncementTests : PolicyAnnouncementContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
