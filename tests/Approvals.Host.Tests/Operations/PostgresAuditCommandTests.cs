using System.Data.Common;
using Approvals.Domain;
using Approvals.Storage;
using Approvals.Testing;
using Npgsql;

namespace Approvals.Host.Tests.Operations;

[Trait("Tier", "Release")]
public sealed class PostgresAuditCommandTests : AuditCommandTests
{
    /// <summary>Every test has a copy, because the schema and the approvals with their connections cost more than most of the tests.</summary>
    private static readonly Lazy<Task<(DatabaseOptions Database, IReadOnlyList<Approval> Approvals)>> Original = new(
        async () => await FillAsync(new DatabaseOptions { Provider = DatabaseOptions.Postgres, ConnectionString = await SharedPostgres.CreateDatabaseAsync(), TimeLimits = TestTimeLimits.High }));

    protected override string WithoutTriggers => "SET session_replication_role = replica; ";

    protected override async Task<(DatabaseOptions Database, IReadOnlyList<Approval> Approvals)> NewDatabaseAsync(string directory)
    {
        var (original, approvals) = await Original.Value;
        var server = new NpgsqlConnectionStringBuilder(original.ConnectionString);
        var copy = new NpgsqlConnectionStringBuilder(original.ConnectionString) { Database = $"audited_{Guid.NewGuid():N}" };
        await PostgresServer.ExecuteAsync(
            new NpgsqlConnectionStringBuilder(original.ConnectionString) { Database = "postgres" }.ConnectionString, $"CREATE DATABASE {copy.Database} TEMPLATE {server.Database}");
        return (new DatabaseOptions { Provider = DatabaseOptions.Postgres, ConnectionString = copy.ConnectionString, TimeLimits = TestTimeLimits.High }, approvals);
    }

    protected override string TimeLiteral(DateTimeOffset time) => $"'{time:O}'";

    protected override DbConnection Connect() => new NpgsqlConnection(Database.ConnectionString + ";Pooling=false");
}
