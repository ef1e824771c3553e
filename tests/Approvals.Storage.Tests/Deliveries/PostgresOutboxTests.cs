using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Deliveries;

public sealed class PostgresOutboxTests : OutboxContract
{
    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();

    protected override IReadOnlyList<string> ListOf(object value) => (string[])value;
}
