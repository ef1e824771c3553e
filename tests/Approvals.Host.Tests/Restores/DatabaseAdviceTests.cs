using Approvals.Application.Cluster;
using Approvals.Application.Journal;
using Approvals.Host.Configuration;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Deploy;
using Approvals.Host.Tests.Migrations;
using Approvals.Host.Tests.Support;
using Approvals.Storage;
using Approvals.Storage.Migrations;
using Dapper;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Host.Tests.Restores;

[Trait("Tier", "CI")]
public sealed class DatabaseAdviceTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("approvals-advice-").FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public async Task Doctor_says_that_there_is_no_database_and_does_not_check_it()
    {
        var file = Path.Combine(folder, "missing.db");

        var output = await DoctorAsync(file);

        output.ShouldContain($"there is no database at {file}");
        output.ShouldMatch("integrity +not checked");
        output.ShouldMatch("writes +not checked");
        File.Exists(file).ShouldBeFalse();
        Directory.CreateDirectory(file + ".restoring");
        (await DoctorAsync(file)).ShouldMatch("ERROR .*A restore did not finish");
    }

    [Fact]
    public async Task Only_a_release_without_the_used_feature_needs_a_rollback()
    {
        var file = PreparedDatabase.OnSqlite(folder);
        var options = new DatabaseOptions { ConnectionString = file };
        await using (var storage = new ServiceCollection().AddStorage(options).BuildServiceProvider())
        {
            await storage.GetRequiredService<ISchema>().PrepareAsync(default);
            (await RollbackPlan.ReadAsync(storage, default)).ShouldBeNull();

            await storage.GetRequiredService<IOlderVersions>().ShutOutAsync(default);

            var plan = await RollbackPlan.ReadAsync(storage, default);
            plan.ShouldNotBeNull().Instructions().ShouldContain("run 'db migrate --to 66', which loses nothing");
        }

        (await DoctorAsync(file)).ShouldContain("version 0.8.0 can no longer start on this database");
    }

    [Fact]
    public async Task Doctor_and_the_upgrade_guide_name_the_last_migration_of_the_previous_release()
    {
        var file = Path.Combine(folder, "released.db");
        File.Copy(StoredFormatTests.PathOf(10, "sqlite.db"), file);
        File.Copy(StoredFormatTests.PathOf(10, "sqlite.key"), file + ".key");
        await using (var released = new SqliteConnection($"Data Source={file};Pooling=false"))
            (await released.ExecuteScalarAsync<int>("SELECT max(version) FROM schema_migrations")).ShouldBe(RollbackPlan.PreviousSchema);
        var options = new DatabaseOptions { ConnectionString = file };
        await using var storage = new ServiceCollection().AddStorage(options).BuildServiceProvider();
        await storage.GetRequiredService<ISchema>().PrepareAsync(default);

        (await DoctorAsync(file)).ShouldContain($"version {RollbackPlan.PreviousRelease} can start on this database\n");
        (await File.ReadAllTextAsync(Repository.PathOf("docs/operate/upgrade.md")))
            .ShouldContain($"db migrate --to {RollbackPlan.PreviousSchema}");
    }

    [Theory]
    [InlineData("postgres://ann:p%40ss%3B@db:6543/my%20db?sslmode=verify-full", "db|6543|ann|p@ss;|my db|VerifyFull")]
    [InlineData("postgresql://ann@[::1]/shop?sslmode=require&channel_binding=require", "::1|5432|ann||shop|Require")]
    public void Postgres_url_is_accepted_and_selects_the_provider(string url, string expected)
    {
        var database = Settings.Read(("Database:ConnectionString", url)).Database;

        var read = new NpgsqlConnectionStringBuilder(database.ConnectionString);
        $"{read.Host}|{read.Port}|{read.Username}|{read.Password}|{read.Database}|{read.SslMode}".ShouldBe(expected);
        database.Provider.ShouldBe(DatabaseOptions.Postgres);
    }

    [Theory]
    [InlineData("postgres://ann:1@hunter2@db/shop")]
    [InlineData("postgres://ann:1/hunter2@db/shop")]
    [InlineData("postgres://ann:1/x?hunter2=y@db/shop")]
    [InlineData("postgres://ann:hunter2%@db/shop")]
    [InlineData("postgres://ann:hunter2/shop")]
    [InlineData("postgres://ann@db/shop?password=x&hunter2=y")]
    [InlineData("postgres://ann@db/shop?password=hunter2%zz")]
    [InlineData("postgresql+psycopg://ann:hunter2@db/shop?sslmode=require")]
    [InlineData("jdbc:postgresql://ann:hunter2@db/shop")]
    [InlineData("postgres://ann:hunter2@db/shop?sslmod=require")]
    public void Invalid_url_is_refused_without_its_password(string url) =>
        Settings.Faults(("Database:ConnectionString", url)).ShouldHaveSingleItem().ShouldNotContain("hunter2");

    [Theory]
    [InlineData("copy", "--to", "postgres://ann:hunter2@127.0.0.1/shop?sslmod=require", "sslmod is not supported")]
    [InlineData("copy", "--from", "postgres:postgres://ann:hunter2@127.0.0.1/shop?sslmod=require", "sslmod is not supported")]
    [InlineData("copy", "--to", "Host=127.0.0.1;Password=hunter2", "not a valid database")]
    [InlineData("carry-over", "--from", "postgres://ann:hunter2@127.0.0.1/shop?sslmod=require", "sslmod is not supported")]
    [InlineData("carry-over", "--from", "postgres:postgresql://ann:hunter2@127.0.0.1/shop?sslmod=require", "sslmod is not supported")]
    public async Task Commands_refuse_an_invalid_database_without_its_password(string command, string option, string text, string error)
    {
        var output = await RunAsync(["db", command, option, text], ("Database:ConnectionString", "postgres://127.0.0.1:1/unused"));

        output.ShouldContain(error);
        output.ShouldNotContain("hunter2");
    }

    [Fact]
    public void Default_timeout_without_a_unit_causes_a_warning() =>
        Settings.Read(("Approvals:DefaultTimeout", "30")).OtherWarnings().ShouldHaveSingleItem().ShouldContain("30 ms");

    [Fact]
    public async Task Misspelled_database_and_missing_privilege_name_their_remedy()
    {
        var database = await Testing.SharedPostgres.CreateDatabaseAsync();
        var role = $"limited_{Guid.NewGuid():N}";
        await Testing.PostgresServer.ExecuteAsync(database, $"CREATE ROLE {role} LOGIN; REVOKE CREATE ON SCHEMA public FROM PUBLIC");

        (await MigrateAsync(new(database) { Database = "aprovals" })).ShouldContain("does not exist. Correct its name");
        (await MigrateAsync(new(database) { Username = role })).ShouldContain("GRANT CREATE ON SCHEMA public");

        static Task<string> MigrateAsync(NpgsqlConnectionStringBuilder settings) =>
            RunAsync(["db", "migrate"], ("Database:Provider", "postgres"), ("Database:ConnectionString", settings.ConnectionString));
    }

    private static Task<string> DoctorAsync(string file) => RunAsync(["doctor"], ("Database:ConnectionString", file));

    private static async Task<string> RunAsync(string[] arguments, params (string, string)[] settings)
    {
        var configuration = Settings.Configuration([TestLimits.Setting, .. settings]);
        await using var output = new StringWriter();
        await OperatorCommands.RunAsync(arguments, () => ServiceSettings.Read(configuration, development: false), output, output);
        return output.ToString();
    }
}
