using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Announcements;

public sealed class PostgresPolicyAnnouncementTests : PolicyAnnouncementContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
