using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Silence;

public sealed class PostgresSilenceTests : SilenceContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
