using System.Text.Json;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Deploy;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Operations;

/// <summary>Uses a dedicated PostgreSQL server, because roles and their memberships apply to all of its databases.</summary>
[Trait("Tier", "Release")]
public sealed class DatabaseRoleTests : IAsyncLifetime
{
    private const string Safe = "ok: no other role can write or read secrets, except superusers";
    private const string Writes = "can write to the server's tables, and could forge approvals";
    private const string Reads = "can read secrets, such as keys and password hashes";

    private const string SupabaseDefaults = """
        CREATE ROLE anon;
        CREATE ROLE authenticated;
        ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT ALL ON TABLES TO anon, authenticated
        """;

    private PostgresServer server = null!;
    private string database = null!;

    public async Task InitializeAsync()
    {
        server = await PostgresServer.StartNewAsync();
        database = await server.CreateDatabaseAsync();
    }

    public async Task DisposeAsync() => await server.DisposeAsync();

    [Fact]
    public async Task Default_privileges_are_named_before_the_first_start_and_their_grants_afterward()
    {
        string[] defaults =
        [
            "wrong: default privileges let anon, authenticated write to new tables",
            "notice: default privileges let anon, authenticated read new tables",
        ];
        await SqlAsync(SupabaseDefaults);
        (await FindAsync(database)).ShouldBe(defaults);

        await RunAsync(database, "db", "migrate");
        (await FindAsync(database)).ShouldBe([$"wrong: anon, authenticated {Writes}", $"notice: anon, authenticated {Reads}", .. defaults]);

        await SqlAsync("REVOKE ALL ON ALL TABLES IN SCHEMA public FROM anon, authenticated");
        await SqlAsync("ALTER DEFAULT PRIVILEGES IN SCHEMA public REVOKE ALL ON TABLES FROM anon, authenticated");
        (await FindAsync(database)).ShouldBe([Safe]);
    }

    [Fact]
    public async Task Each_way_to_get_access_is_named_and_harmless_access_is_not()
    {
        await RunAsync(database, "db", "migrate");
        await SqlAsync("CREATE ROLE bi; CREATE ROLE team; CREATE TABLE orders (id int); GRANT ALL ON orders TO PUBLIC");

        await ShouldFindAsync("SELECT ON approval_requests, approval_audit_log", "bi", Safe);
        await ShouldFindAsync("INSERT ON api_keys", "PUBLIC", $"wrong: PUBLIC {Writes}");
        await ShouldFindAsync("UPDATE (status) ON approval_requests", "bi", $"wrong: bi {Writes}");
        await ShouldFindAsync("TRUNCATE ON freezes", "bi", $"wrong: bi {Writes}");
        await ShouldFindAsync("SELECT (xml) ON data_protection_keys", "bi", $"notice: bi {Reads}");
        await ShouldFindAsync("pg_read_all_data", "bi", $"notice: bi {Reads}");
        await ShouldFindAsync("postgres", "bi", "notice: bi can act as the owner of the tables");
        await SqlAsync("GRANT team TO bi");
        await ShouldFindAsync("DELETE ON collected_decisions", "team", $"wrong: bi, team {Writes}");
        await SqlAsync("ALTER DEFAULT PRIVILEGES GRANT UPDATE ON TABLES TO PUBLIC");
        (await FindAsync(database)).ShouldBe(["wrong: default privileges let PUBLIC write to new tables"]);

        async Task ShouldFindAsync(string privilege, string role, string finding)
        {
            await SqlAsync($"GRANT {privilege} TO {role}");
            (await FindAsync(database)).ShouldBe([finding], privilege);
            await SqlAsync($"REVOKE {privilege} FROM {role}");
        }
    }

    [Fact]
    public async Task Manual_steps_for_Supabase_give_a_working_server_whose_tables_no_other_role_can_use()
    {
        await SqlAsync(SupabaseDefaults);
        await SqlAsync("CREATE TABLE approval_requests (id int)");
        await SqlAsync(new MarkdownPage("docs/operate/cluster.md").Blocks("sql", "PostgreSQL requirements").Single());
        var dedicated = database.Replace("Username=postgres", "Username=approvals", StringComparison.Ordinal);

        await using var site = new LocalSite(BrowserTestHost.StartOn(dedicated));
        var request = await site.AskAsync("user:ann@example.com");

        (await site.CallAsync(LocalSite.Operator, HttpMethod.Get, request)).Status.ShouldBe(200);
        (await FindAsync(dedicated)).ShouldBe([Safe]);
    }

    private static async Task<string[]> FindAsync(string connectionString) =>
    [
        .. JsonElement.Parse(await RunAsync(connectionString, "doctor", "-o", "json")).EnumerateArray()
            .Where(finding => finding.GetProperty("code").GetString() == "database-roles")
            .Select(finding => $"{finding.GetProperty("severity")}: {finding.GetProperty("text")}"),
    ];

    private static async Task<string> RunAsync(string connectionString, params string[] command)
    {
        var settings = Settings.Read(
            ("Database:Provider", "postgres"), ("Database:ConnectionString", connectionString), TestLimits.Setting);
        using var printed = new StringWriter();
        await OperatorCommands.RunAsync(command, () => settings, printed, TextWriter.Null);
        return printed.ToString();
    }

    private Task SqlAsync(string sql) => PostgresServer.ExecuteAsync(database, sql);
}
