using Approvals.Application;
using Approvals.Storage.Postgres;
using Approvals.Testing;

namespace Approvals.Storage.Tests.Postgres;

[Trait("Tier", "Release")]
public sealed class PostgresTimeLimitTests
{
    [Theory]
    [InlineData(1, 5_000, 2_000, 10_000, 500)]
    [InlineData(TimeLimits.MaxFactor, 250_000, 100_000, 500_000, 25_000)]
    public async Task Server_limits_are_multiplied_by_the_factor(int factor, int statement, int locks, int idle, int writerLocks)
    {
        await using var database = new PostgresDatabase(await SharedPostgres.CreateDatabaseAsync(), TimeProvider.System, timeLimits: new TimeLimits(factor));
        (await database.Requests.ReadAsync(LimitsOfAsync, default)).ShouldBe([idle, locks, statement]);
        await using var writer = await database.Writer.OpenConnectionAsync();
        (await LimitsOfAsync(writer)).ShouldBe([idle, writerLocks, statement]);
    }

    private static async Task<IReadOnlyList<int>> LimitsOfAsync(System.Data.Common.DbConnection connection) => await connection.QueryAsync(
        "SELECT setting::integer FROM pg_settings WHERE name IN ('idle_in_transaction_session_timeout', 'lock_timeout', 'statement_timeout') ORDER BY name",
        null, row => row.GetInt32(0), default);
}
