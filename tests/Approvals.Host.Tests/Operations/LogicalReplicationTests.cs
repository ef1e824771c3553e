using System.Diagnostics;
using System.Globalization;
using Approvals.Application.Maintenance;
using Approvals.Host.Tests.Migrations;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Host.Tests.Operations;

/// <summary>
/// Upgrades a published database from version 0.1.0, and follows the steps for subscribers in <c>docs/operate/logical-replication.md</c>.
/// </summary>
[Trait("Tier", "Release")]
public sealed class LogicalReplicationTests
{
    private const string Content = """
        SELECT concat_ws(' ',
          (SELECT md5(string_agg(id || state, '' ORDER BY id)) FROM approval_requests),
          (SELECT md5(string_agg(hash, '' ORDER BY position)) FROM approval_audit_log),
          (SELECT md5(string_agg(words::text, '' ORDER BY approval_id)) FROM approval_search),
          (SELECT version FROM approval_search_version),
          (SELECT max(version) FROM schema_migrations))
        """;

    private static readonly User Ci = User.Of("ci@example.com", ["requester"]);
    private static readonly User Ann = User.Of("ann@example.com", ["approver"]);

    [Fact]
    public async Task Subscriber_receives_the_data_before_and_after_an_upgrade()
    {
        await using var publisher = await PostgresServer.StartNewAsync("wal_level = logical");
        await using var subscriber = await PostgresServer.StartNewAsync("wal_retrieve_retry_interval = 100ms");
        var source = await publisher.CreateDatabaseAsync();
        await PostgresServer.ExecuteAsync(source, await File.ReadAllTextAsync(StoredFormatTests.PathOf(3, "postgres.sql")));
        await PostgresServer.ExecuteAsync(source, "UPDATE cluster_nodes SET state = 'gone'; CREATE PUBLICATION approvals FOR ALL TABLES");
        var before = await SubscribeAsync(source, subscriber);
        await ShouldCatchUpAsync(source, before);

        await using var service = new Service("postgres", source);
        (await service.GetAsync(Ann, "/health/ready")).Expect(200);
        var rebuilds = service.Services.GetRequiredService<IRebuildStatus>();
        await Eventually.Async(async () => (await rebuilds.PendingAsync(default)).Count == 0, because: "a rebuild did not finish");

        await PostgresServer.ExecuteAsync(before, "DROP SUBSCRIPTION approvals");
        var after = await SubscribeAsync(source, subscriber);
        await ShouldCatchUpAsync(source, after);
        var approval = await service.CreateAsync(Ci, new { title = "After the upgrade", approvers = new[] { "user:ann@example.com" } });
        (await approval.Approve(Ann)).Expect(200);
        await ShouldCatchUpAsync(source, after);
        (await ReadAsync(after, "SELECT status FROM approval_requests WHERE title = 'After the upgrade'")).ShouldBe("approved");
    }

    /// <returns>The connection string of a new database that subscribes to the source.</returns>
    private static async Task<string> SubscribeAsync(string source, PostgresServer subscriber)
    {
        var target = await subscriber.CreateDatabaseAsync();
        string[] arguments =
        [
            "-o", "pipefail", "-c", """ "$0/pg_dump" --schema-only --no-publications "$1" | "$0/psql" -Xq -v ON_ERROR_STOP=1 "$2" """,
            PostgresServer.Programs, UrlOf(source), UrlOf(target),
        ];
        using var copy = Process.Start(new ProcessStartInfo("bash", arguments) { UseShellExecute = false })!;
        await copy.WaitForExitAsync();
        copy.ExitCode.ShouldBe(0);
        await PostgresServer.ExecuteAsync(target, $"CREATE SUBSCRIPTION approvals CONNECTION '{UrlOf(source)}' PUBLICATION approvals");
        await Eventually.Async(
            async () => await ReadAsync(target, "SELECT bool_and(srsubstate = 'r') FROM pg_subscription_rel") is true,
            because: "the initial copy did not finish");
        return target;
    }

    private static Task ShouldCatchUpAsync(string source, string target) => Eventually.Async(
        async () => Equals(await ReadAsync(source, Content), await ReadAsync(target, Content)), because: "the subscriber has other data");

    private static string UrlOf(string connectionString)
    {
        var settings = new NpgsqlConnectionStringBuilder(connectionString);
        return string.Create(CultureInfo.InvariantCulture, $"postgresql://postgres@127.0.0.1:{settings.Port}/{settings.Database}");
    }

    private static async Task<object?> ReadAsync(string database, string sql)
    {
        await using var source = NpgsqlDataSource.Create(database + ";Pooling=false");
#pragma warning disable CA2100 // The statements are constants of this test.
        await using var command = source.CreateCommand(sql);
#pragma warning restore CA2100
        return await command.ExecuteScalarAsync();
    }
}
