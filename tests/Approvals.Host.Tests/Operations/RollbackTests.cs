using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Support;
using Approvals.Storage;
using Approvals.Testing;

namespace Approvals.Host.Tests.Operations;

/// <summary><c>db migrate --to</c> returns to the previous release, and to no earlier one.</summary>
[Trait("Tier", "CI")]
public sealed class RollbackTests : IDisposable
{
    private readonly string directory = Directory.CreateTempSubdirectory("approvals-rollback-").FullName;

    public void Dispose() => Directory.Delete(directory, recursive: true);

    [MatrixTheory]
    [InlineData(DatabaseOptions.Sqlite)]
    [InlineData(DatabaseOptions.Postgres)]
    public async Task Rollback_below_the_previous_release_changes_nothing_and_names_the_remedy(string provider)
    {
        var database = await NewDatabaseAsync(provider);
        (await MigrateAsync(database)).Code.ShouldBe(0);

        var refused = await MigrateAsync(database, "--to", "59", "--allow-data-loss");

        (refused.Code, refused.Output).ShouldBe((1, ""));
        refused.Errors.ShouldContain("Run 'db migrate --to 66' with this version, and then 'db migrate --to 59' with version 0.8.0.");
        (await MigrateAsync(database, "--dry-run")).Output.ShouldBe("Nothing to do.\n");
        (await MigrateAsync(database, "--to", "66")).Output.ShouldEndWith("0067_previous_release rolled back\n");
    }

    [Fact]
    public async Task Flag_without_a_target_version_is_refused() =>
        (await MigrateAsync(await NewDatabaseAsync(DatabaseOptions.Sqlite), "--allow-data-loss")).ShouldBe((1, "", "--allow-data-loss requires --to.\n"));

    private async Task<DatabaseOptions> NewDatabaseAsync(string provider) => new()
    {
        Provider = provider,
        ConnectionString = provider == DatabaseOptions.Postgres ? await SharedPostgres.CreateDatabaseAsync() : Path.Combine(directory, "approvals.db"),
        TimeLimits = TestTimeLimits.High,
    };

    private static async Task<(int Code, string Output, string Errors)> MigrateAsync(DatabaseOptions database, params string[] options)
    {
        var (output, errors) = (new StringWriter { NewLine = "\n" }, new StringWriter { NewLine = "\n" });
        var settings = Settings.Read(TestLimits.Setting, ("Database:Provider", database.Provider), ("Database:ConnectionString", database.ConnectionString));
        var code = await OperatorCommands.RunAsync(["db", "migrate", .. options], () => settings, output, errors, cancellationToken: CancellationToken.None);
        return (code, output.ToString(), errors.ToString());
    }
}
