using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Reading;

public sealed class SqliteEffectiveStatusTests : EffectiveStatusContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();
}
