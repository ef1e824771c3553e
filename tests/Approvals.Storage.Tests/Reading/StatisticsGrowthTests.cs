using Approvals.Application.Statistics;
using Approvals.Storage.Statistics;
using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Reading;

/// <summary>Ten times as many automatic approvals cost statistics that do not include them at most twice the work.</summary>
[Trait("Tier", "Release")]
public sealed class StatisticsGrowthTests
{
    private static readonly Dictionary<string, StatisticsFilter> Filters = new(StringComparer.Ordinal)
    {
        ["people"] = new() { IsAutomatic = false },
        ["people in a period"] = new() { IsAutomatic = false, From = GrowingHistory.At(1000), To = GrowingHistory.At(20_000) },
        ["people under the agents' policy"] = new() { IsAutomatic = false, Policy = "agent" },
        ["another policy"] = new() { Policy = "deploy" },
        ["another service"] = new() { Service = "shop" },
        ["another environment"] = new() { Environment = "production" },
    };

    [Theory]
    [InlineData(DatabaseOptions.Sqlite)]
    [InlineData(DatabaseOptions.Postgres)]
    public async Task Filtered_statistics_do_not_scan_the_history(string provider)
    {
        var isSqlite = provider == DatabaseOptions.Sqlite;
        var dialect = isSqlite ? SqlDialect.Sqlite : SqlDialect.Postgres;
        await using var database = isSqlite ? await SqliteFile.WithSchemaAsync() : await PostgresDatabaseOf.NewAsync();
        await using var history = new GrowingHistory(database);
        await history.BeginAsync();
        var small = await MeasureAsync(history, dialect);

        await history.GrowAsync();

        var large = await MeasureAsync(history, dialect);
        small.Keys.Where(name => large[name] > 2 * small[name]).Select(name => $"{name}: {small[name]} to {large[name]}").ShouldBeEmpty();
    }

    private static async Task<Dictionary<string, long>> MeasureAsync(GrowingHistory history, SqlDialect dialect)
    {
        var work = new Dictionary<string, long>(StringComparer.Ordinal);
        foreach (var (name, filter) in Filters)
        {
            var sql = new StatisticsSql(dialect, filter);
            work[$"{name}, report"] = await CountAsync(sql.Report(), sql.Parameters);
            work[$"{name}, deployments"] = await CountAsync(sql.Deployments(), sql.Parameters);
            work[$"{name}, per day"] = await CountAsync(sql.PerDay(), sql.Parameters);
        }

        return work;

        Task<long> CountAsync(string statement, object parameters) =>
            history.CountWorkAsync(() => history.Connection.QueryAsync(statement, parameters, _ => true, CancellationToken.None));
    }
}
