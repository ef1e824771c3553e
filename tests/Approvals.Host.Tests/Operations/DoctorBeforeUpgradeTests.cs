using System.Data.Common;
using System.Security.Cryptography;
using System.Text.Json;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Deploy;
using Approvals.Host.Tests.Migrations;
using Approvals.Host.Tests.Support;
using Approvals.Testing;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Approvals.Host.Tests.Operations;

/// <summary>Runs <c>doctor</c> on the databases that released versions have stored.</summary>
[Trait("Tier", "CI")]
public sealed class DoctorBeforeUpgradeTests : IDisposable
{
    private const string TwoStages = "{'rules':[{'from':['user:ann']}]},{'rules':[{'from':['user:bob']}]}";

    private readonly Command command = new();

    public void Dispose() => command.Dispose();

    [MatrixTheory(CiCases = 4)]
    [InlineData(6, "sqlite")]
    [InlineData(6, "postgres")]
    [InlineData(5, "sqlite")]
    [InlineData(5, "postgres")]
    [InlineData(4, "sqlite")]
    [InlineData(4, "postgres")]
    [InlineData(3, "sqlite")]
    [InlineData(3, "postgres")]
    [InlineData(2, "sqlite")]
    [InlineData(2, "postgres")]
    [InlineData(1, "sqlite")]
    [InlineData(1, "postgres")]
    public async Task Doctor_changes_nothing_and_foresees_the_policy_warnings_or_says_that_it_cannot(int format, string provider)
    {
        var database = await RestoreAsync(format, provider);
        var content = await ContentOfAsync(provider, database);

        var before = await RunAsync(provider, database, "doctor");

        (await ContentOfAsync(provider, database)).ShouldBe(content);
        before.ShouldNotContain("No problems found.");
        before[^1].ShouldStartWith("The result is incomplete", customMessage: string.Join('\n', before));
        before.Any(line => line.Contains("older than version 0.3.0")).ShouldBe(format is 3 or 4);
        before.Any(line => line.Contains("no named policies")).ShouldBe(format < 3);
        await RunAsync(provider, database, "db", "migrate");
        var after = await RunAsync(provider, database, "doctor");
        after.ShouldNotContain(line => line.Contains("[policy-upgrade]") || line.Contains("not checked"));
        WarningsIn(before).ShouldBeSubsetOf(WarningsIn(after));
        if (format >= 5)
        {
            WarningsIn(before).ShouldNotBeEmpty();
            WarningsIn(before).ShouldBe(WarningsIn(after), ignoreOrder: true);
        }
    }

    [MatrixTheory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task Doctor_names_the_policy_of_version_0_4_whose_timeout_changes(string provider)
    {
        var database = await RestoreAsync(6, provider);
        await ForgetUsersAsync(provider, database);

        var lines = await RunAsync(provider, database, "doctor");

        var changes = lines.Where(line => line.EndsWith("[policy-upgrade]", StringComparison.Ordinal)).ToList();
        changes.Count.ShouldBe(2);
        changes[0].ShouldContain("timed: after the upgrade, a timeout approves only if");
        changes[1].ShouldContain("timed: after the upgrade, a deadline can open the next stage instead of rejecting");
        lines.ShouldContain(line => line.Contains("timed: The timeout cannot approve today"));
    }

    [Theory]
    [InlineData("'timeoutAction':'approve','requireMinRejections':2", "0049_availability", "one rejection prevents")]
    [InlineData("'timeoutAction':'approve','stages':[" + TwoStages + "]", "0049_availability", "each later stage gets its full time")]
    [InlineData("'autoApprove':{'path':'/a','op':'matches','value':'[[:space:]]'}", "0045_device_codes", "POSIX classes")]
    [InlineData("'autoApprove':{'claim':'ref','op':'eq','value':'main'}", "0045_device_codes", "distrust the claims")]
    [InlineData("'autoApprove':{'every':'/plan/resource_changes','where':{'path':'/type','op':'exists'}}", "0045_device_codes", "masked")]
    public void Change_is_reported_only_to_a_version_that_lacks_it(string fields, string migration, string change)
    {
        var json = $"{{'timeoutMs':60000,{fields}}}".Replace('\'', '"');
        var policy = new NamedPolicy("deploy", 1, JsonSerializer.Deserialize(json, DomainJson.Compact.PolicyDocument)!)
        {
            UpdatedAt = DateTimeOffset.UnixEpoch,
            UpdatedBy = Principal.User("ann"),
        };

        PolicyUpgradeChanges.Of(policy, new SchemaDifference([migration], [])).ShouldContain(text => text.Contains(change));
        PolicyUpgradeChanges.Of(policy, new SchemaDifference(["0099_later"], [])).ShouldBeEmpty();
    }

    private static List<string> WarningsIn(string[] lines) =>
        [.. lines.Where(line => line.EndsWith("[policy-warning]", StringComparison.Ordinal) && !line.Contains("not checked"))];

    private static async Task<string[]> RunAsync(string provider, string database, params string[] arguments)
    {
        var settings = Settings.Read(TestLimits.Setting, ("Database:Provider", provider), ("Database:ConnectionString", database));
        await using var output = new StringWriter { NewLine = "\n" };
        await OperatorCommands.RunAsync(arguments, () => settings, output, output);
        return output.ToString().TrimEnd().Split('\n');
    }

    private static async Task ForgetUsersAsync(string provider, string database)
    {
        await using DbConnection connection = provider == "sqlite"
            ? new SqliteConnection($"Data Source={database};Pooling=false")
            : new NpgsqlConnection(database + ";Pooling=false");
        await connection.OpenAsync();
        await using var delete = connection.CreateCommand();
        delete.CommandText = "DELETE FROM known_people";
        await delete.ExecuteNonQueryAsync();
    }

    private async Task<string> RestoreAsync(int format, string provider)
    {
        if (provider == "sqlite")
        {
            var copy = Path.Combine(command.Directory, "approvals.db");
            File.Copy(StoredFormatTests.PathOf(format, "sqlite.db"), copy);
            return copy;
        }

        var database = await SharedPostgres.CreateDatabaseAsync();
        await PostgresServer.ExecuteAsync(database, await File.ReadAllTextAsync(StoredFormatTests.PathOf(format, "postgres.sql")));
        return database;
    }

    /// <summary>A hash of the schema and all rows.</summary>
    private async Task<string> ContentOfAsync(string provider, string database)
    {
        if (provider == "sqlite")
        {
            var log = File.Exists(database + "-wal") ? await File.ReadAllBytesAsync(database + "-wal") : [];
            return Convert.ToHexString(SHA256.HashData([.. await File.ReadAllBytesAsync(database), .. log]));
        }

        var settings = new NpgsqlConnectionStringBuilder(database);
        var url = $"postgres://postgres@127.0.0.1:{settings.Port}/{settings.Database}";
        // Newer versions of pg_dump write a random key in lines that start with a backslash.
        return await command.SucceedAsync(
            "bash", "-o", "pipefail", "-c", """ "$0" "$1" | grep -v '^\\.*restrict ' | sha256sum """,
            Path.Combine(PostgresServer.Programs, "pg_dump"), url);
    }
}
