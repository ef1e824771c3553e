using System.Text.Json;
using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Deliveries;

public sealed class SqliteOutboxTests : OutboxContract
{
    protected override Task<Database> NewDatabaseAsync() => SqliteFile.WithSchemaAsync();

    protected override IReadOnlyList<string> ListOf(object value) => JsonSerializer.Deserialize<string[]>((string)value)!;
}
