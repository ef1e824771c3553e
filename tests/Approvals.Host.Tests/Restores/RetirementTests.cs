using Approvals.Host.Tests.Accounts;
using Approvals.Testing;
using Npgsql;

namespace Approvals.Host.Tests.Restores;

/// <summary>No node starts on a database that was copied or replaced, until the operator says whether its successor was used.</summary>
[Trait("Tier", "CI")]
public sealed class RetirementTests
{
    private const string BothCommands = "(?s)db reactivate --successor unused.*db reactivate --successor used";
    private const string Incomplete = "The restore is incomplete.";

    private static readonly string Root = LocalSite.Operator;
    private static readonly string Ann = Tokens.Create("ann", ["approver"], []);

    [MatrixTheory(CiCases = 2)]
    [InlineData("sqlite", "used", 410)]
    [InlineData("postgres", "unused", 200)]
    [InlineData("sqlite", "unused", 200)]
    [InlineData("postgres", "used", 410)]
    public async Task Copied_database_starts_only_after_the_operator_has_answered(string provider, string answer, int status)
    {
        await using var server = new RestoredSite(provider);
        await using var successor = new RestoredSite(server.IsSqlite ? "postgres" : "sqlite");
        var approved = await ApproveAndStopAsync(server);
        await successor.UseEmptyDatabaseAsync();

        (await server.RunAsync("db", "copy", "--to", successor.Argument)).ShouldMatch(BothCommands);

        await successor.StartAsync();
        (await server.TryStartAsync()).ShouldBeFalse();
        (await server.TryRunAsync("doctor")).Output.ShouldMatch($"ERROR[^\n]*the database is retired.*{BothCommands}");
        (await server.RunAsync("db", "reactivate", "--successor", answer)).ShouldContain(NameOf(successor));
        (await server.TryRunAsync("doctor")).Output.ShouldContain("no restore is waiting");
        await server.StartAsync();
        (await StartAsync(server, approved)).ShouldBe(status);
        var log = await server.Site.CallAsync(Root, HttpMethod.Get, "/api/audit/admin?type=database.reactivated");
        log.Json.GetProperty("items").EnumerateArray().ShouldHaveSingleItem()
            .GetProperty("after").GetProperty("successor").GetString().ShouldBe(answer);
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Approval_starts_after_the_real_move_but_not_on_the_trial_copy(string provider)
    {
        await using var server = new RestoredSite(provider);
        await using var trial = new RestoredSite(server.IsSqlite ? "postgres" : "sqlite");
        await using var real = new RestoredSite(server.IsSqlite ? "postgres" : "sqlite");
        var approved = await ApproveAndStopAsync(server);
        await trial.UseEmptyDatabaseAsync();
        await real.UseEmptyDatabaseAsync();

        (await server.RunAsync("db", "copy", "--trial", "--to", trial.Argument)).ShouldMatch("(?s)source database is unchanged.* 0 faults");
        (await server.RunAsync("db", "copy", "--to", real.Argument)).ShouldContain("db copy --trial");

        await real.StartAsync();
        (await StartAsync(real, approved)).ShouldBe(200);
        (await trial.TryRunAsync("doctor")).Output.ShouldContain("no restore is waiting");
        var later = await ApproveAndStopAsync(trial);
        await trial.StartAsync();
        (await StartAsync(trial, approved)).ShouldBe(410);
        (await StartAsync(trial, later)).ShouldBe(200);
    }

    [Theory]
    [InlineData("unused", "Delete the successor now")]
    [InlineData("used", "copy the successor to an empty database with 'db copy'")]
    public async Task Messages_name_the_successor_and_its_provider_but_no_password(string answer, string advice)
    {
        await using var server = new RestoredSite("sqlite");
        await ApproveAndStopAsync(server);
        var successor = new NpgsqlConnectionStringBuilder(await SharedPostgres.CreateDatabaseAsync());
        successor.Password ??= "hunter2";

        var copied = await server.RunAsync("db", "copy", "--to", "postgres:" + successor.ConnectionString);
        var (refusal, diagnosis) = ((await server.TryRunAsync("db", "migrate")).Output, (await server.TryRunAsync("doctor")).Output);
        var reactivated = await server.RunAsync("db", "reactivate", "--successor", answer);

        foreach (var output in (string[])[copied, refusal, diagnosis, reactivated])
        {
            output.ShouldContain($"the PostgreSQL database {successor.Database} on {successor.Host}");
            output.ShouldNotContain(successor.Password);
        }

        new[] { copied, refusal, diagnosis }.ShouldAllBe(output => output.Contains("Database:Provider=postgres", StringComparison.Ordinal));
        reactivated.ShouldContain(advice);
        reactivated.ShouldNotMatch("restore|backup");
    }

    [Fact]
    public async Task File_that_was_moved_back_is_not_named_for_deletion()
    {
        await using var server = new RestoredSite("sqlite");
        await server.StartAsync();
        var backup = await server.BackUpAsync();
        await server.StopAsync();
        await server.RestoreOnceAsync(backup);
        await server.ReplaceDatabaseAsync(server.Replaced);

        var output = await server.RunAsync("db", "reactivate", "--successor", "unused");

        output.ShouldContain("If you kept the successor, delete it now.");
        output.ShouldNotContain(server.Database);
    }

    [MatrixTheory(CiCases = 1)]
    [InlineData("sqlite", "db restore")]
    [InlineData("postgres", "db carry-over --from")]
    public async Task Restrictions_of_a_used_successor_can_be_kept_after_the_answer(string provider, string command)
    {
        await using var server = new RestoredSite(provider);
        await ApproveAndStopAsync(server);
        await server.StartAsync();
        var backup = await server.BackUpAsync();
        await server.StopAsync();
        await server.RestoreOnceAsync(backup);
        await server.StartAsync();
        await server.Site.CallAsync(Root, HttpMethod.Post, "/api/freezes", new { reason = "Incident" });
        await server.StopAsync();
        // On SQLite, the retired file takes the successor's place.
        var successor = server.IsSqlite ? await server.CopyAsync(server.Database) : server.Database;
        await server.ReplaceDatabaseAsync(server.Replaced);

        (await server.RunAsync("db", "reactivate", "--successor", "used")).ShouldContain(command);

        var reactivated = await server.CopyAsync(server.Database);
        await server.ReplaceDatabaseAsync(successor);
        (await server.RestoreOnceAsync(reactivated)).ShouldContain("freezes: 1");
    }

    [Fact]
    public async Task Reactivation_is_no_evidence_that_an_outdated_copy_was_used()
    {
        await using var server = new RestoredSite("sqlite");
        await server.StartAsync();
        await server.StopAsync();
        var outdated = await server.CopyAsync(server.Database);
        await server.StartAsync();
        var backup = await server.BackUpAsync();
        await server.StopAsync();
        await server.ReplaceDatabaseAsync(outdated);
        await server.RestoreOnceAsync(backup);
        await server.ReplaceDatabaseAsync(server.Replaced);
        await server.RunAsync("db", "reactivate", "--successor", "unused");

        (await server.RestoreOnceAsync(backup)).ShouldContain("was not in use after the backup");
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Commands_can_read_a_retired_database_but_cannot_change_or_copy_it(string provider)
    {
        await using var server = new RestoredSite(provider, ("Auth:Local:Enabled", "true"));
        await using var successor = new RestoredSite(server.IsSqlite ? "postgres" : "sqlite");
        await ApproveAndStopAsync(server);
        (await server.TryRunAsync("db", "reactivate", "--successor", "used")).Output.ShouldContain("is not retired");
        await successor.UseEmptyDatabaseAsync();
        await server.RunAsync("db", "copy", "--to", successor.Argument);
        await successor.UseEmptyDatabaseAsync();
        string[] changes = ["db migrate", "db migrate --dry-run", "db migrate --to 66", "rebuild", "invite ann@example.com"];

        foreach (var command in changes.Select(change => change.Split(' ')).Append(["db", "copy", "--to", successor.Argument]))
        {
            var (code, output) = await server.TryRunAsync(command);
            code.ShouldBe(1, output);
            output.ShouldMatch(BothCommands);
        }

        (await server.RunAsync("audit", "verify")).ShouldContain(" 0 faults");
        (await server.RunAsync("rebuild", "--check")).ShouldContain(" 0 different");
        (await server.TryRunAsync("db", "reactivate")).Code.ShouldBe(2);
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Retired_database_continues_a_backup_only_after_it_is_reactivated(string provider)
    {
        await using var server = new RestoredSite(provider);
        await server.StartAsync();
        var backup = await server.BackUpAsync();
        await server.StopAsync();
        (await server.RestoreOnceAsync(backup)).ShouldMatch(BothCommands);
        var retired = server.Replaced;

        await server.ReplaceDatabaseAsync(retired);
        (await server.RestoreOnceAsync(backup)).ShouldMatch($"(?s)was retired by an earlier copy or restore.*{Incomplete}");

        await server.ReplaceDatabaseAsync(retired);
        await server.RunAsync("db", "reactivate", "--successor", "unused");
        (await server.RestoreOnceAsync(backup)).ShouldNotContain(Incomplete);
    }

    [Fact]
    public async Task Backup_of_a_retired_file_has_no_mark_and_is_not_changed_by_a_copy()
    {
        await using var server = new RestoredSite("sqlite");
        var approved = await ApproveAndStopAsync(server);
        await server.RunAsync("db", "copy", "--to", "postgres:" + await SharedPostgres.CreateDatabaseAsync());
        var backup = server.Database + ".backup";
        (await server.RunAsync("db", "backup", backup)).ShouldContain("is retired");
        var bytes = await File.ReadAllBytesAsync(backup);

        var target = "postgres:" + await SharedPostgres.CreateDatabaseAsync();
        (await server.RunAsync("db", "copy", "--from", "sqlite:" + backup, "--to", target)).ShouldNotContain("retired");

        (await File.ReadAllBytesAsync(backup)).ShouldBe(bytes);
        (await server.RestoreOnceAsync(backup)).ShouldContain(Incomplete);
        await server.StartAsync();
        (await StartAsync(server, approved)).ShouldBe(410);
    }

    [Fact]
    public async Task File_that_version_0_6_0_moved_is_retired()
    {
        await using var server = new RestoredSite("sqlite");
        var approved = await ApproveAndStopAsync(server);
        await File.WriteAllTextAsync(server.Database + ".moved", "Copied to PostgreSQL.\n");

        (await server.TryStartAsync()).ShouldBeFalse();

        await server.RunAsync("db", "reactivate", "--successor", "unused");
        await server.StartAsync();
        (await StartAsync(server, approved)).ShouldBe(200);
    }

    [Fact]
    public async Task Carry_over_says_if_it_cannot_write_the_mark()
    {
        await using var server = new RestoredSite("postgres");
        await server.StartAsync();
        var backup = await server.BackUpAsync();
        await server.StopAsync();
        var name = new NpgsqlConnectionStringBuilder(server.Database).Database;
        await PostgresServer.ExecuteAsync(server.Database, $"ALTER DATABASE \"{name}\" SET default_transaction_read_only = on");

        var output = await server.RestoreOnceAsync(backup);

        output.ShouldMatch("could not be marked as retired: .*read-only");
        output.ShouldNotContain(Incomplete);
    }

    [Fact]
    public async Task Carry_over_does_not_retire_another_installation()
    {
        await using var server = new RestoredSite("postgres");
        await using var other = new RestoredSite("postgres");
        await ApproveAndStopAsync(server);
        await ApproveAndStopAsync(other);

        (await server.TryRunAsync("db", "carry-over", "--from", other.Database)).Output.ShouldContain("could not be marked as retired");

        (await other.TryStartAsync()).ShouldBeTrue();
    }

    private static string NameOf(RestoredSite site) =>
        site.IsSqlite ? site.Database : new NpgsqlConnectionStringBuilder(site.Database).Database!;

    private static async Task<string> ApproveAndStopAsync(RestoredSite server)
    {
        await server.StartAsync();
        var path = await server.Site.AskAsync("user:ann");
        (await server.Site.CallAsync(Ann, HttpMethod.Post, path + "/approve")).Status.ShouldBe(200);
        await server.StopAsync();
        return path;
    }

    private static async Task<int> StartAsync(RestoredSite server, string path) =>
        (await server.Site.CallAsync(Root, HttpMethod.Post, path + "/start")).Status;
}
