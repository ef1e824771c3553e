using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Silence;

public sealed class SqliteSilenceTests : SilenceContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
