using Approvals.Storage.Journal;
using Approvals.Storage.Postgres;
using Approvals.Storage.Tests.Support;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Journal;

public sealed class PostgresBatchTests : BatchContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();

    private protected override IBatchWriter NewWriter() => new PostgresBatchWriter(Services.GetRequiredService<PostgresDatabase>());
}
