using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Migrations;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Data.Sqlite;

namespace Approvals.Host.Tests.Operations;

[Trait("Tier", "CI")]
public sealed class UpgradeTests : IDisposable
{
    private static readonly User Ann = User.Of("ann@example.com", ["approver"]);

    private readonly string directory = Directory.CreateTempSubdirectory("approvals-upgrade-").FullName;

    private string Database => Path.Combine(directory, "approvals.db");

    public void Dispose() => Directory.Delete(directory, recursive: true);

    [Fact]
    public async Task Dry_run_lists_the_steps_that_grow_with_the_data_and_migrate_runs_them_all()
    {
        File.Copy(StoredFormatTests.PathOf(3, "sqlite.db"), Database);

        var planned = await MigrateAsync("--dry-run");

        planned.ShouldContain("0033_audit_frontier would be applied\n");
        planned.ShouldContain("0034_routing would be applied (grows with the data in approval_requests; can block writes)\n");
        planned.ShouldContain(
            "request columns would be filled (grows with the data in approval_requests; does not block writes, but delays readiness)\n");
        planned.ShouldEndWith(
            "search index would be rebuilt (grows with the data in approval_requests; does not block writes or startup)\n");
        (await MigrateAsync()).ShouldEndWith("search index rebuilt\n");
        (await MigrateAsync("--dry-run")).ShouldBe("Nothing to do.\n");
    }

    [Fact]
    public async Task Searches_say_that_they_are_incomplete_during_a_rebuild()
    {
        const string Banner = "Search results may be incomplete";
        await using var service = new Service("sqlite", Database);
        (await service.GetAsync(Ann, "/api/approvals/pending?q=a")).Expect(200).Text.ShouldNotContain("searchIncomplete");
        await using (var connection = new SqliteConnection($"Data Source={Database};Pooling=false"))
        {
            await connection.OpenAsync();
            // The row is for another version, so the job of this node leaves it alone.
            await using var command = new SqliteCommand("INSERT INTO search_rebuild VALUES (9999, 0, '', 0, 0, 0)", connection);
            await command.ExecuteNonQueryAsync();
        }

        foreach (var path in new[] { "/api/approvals/pending", "/api/approvals/history" })
        {
            (await service.GetAsync(Ann, path + "?q=a")).Expect(200).Json.GetProperty("searchIncomplete").GetBoolean().ShouldBeTrue();
            (await service.GetAsync(Ann, path)).Expect(200).Text.ShouldNotContain("searchIncomplete");
        }

        foreach (var path in new[] { "/?q=a", "/?q=a&status=approved", "/history?q=a" })
            (await service.GetAsync(Ann, path)).Expect(200).Text.ShouldContain(Banner, customMessage: path);
        (await service.GetAsync(Ann, "/")).Expect(200).Text.ShouldNotContain(Banner);
    }

    private async Task<string> MigrateAsync(params string[] options)
    {
        await using var output = new StringWriter { NewLine = "\n" };
        var settings = Settings.Read(TestLimits.Setting, ("Database:ConnectionString", Database));
        (await OperatorCommands.RunAsync(["db", "migrate", .. options], () => settings, output, output)).ShouldBe(0, output.ToString());
        return output.ToString();
    }
}
