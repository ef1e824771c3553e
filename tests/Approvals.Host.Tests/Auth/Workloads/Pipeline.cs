using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Approvals.Host.Tests.Auth.Workloads;

/// <summary>A server that trusts one repository's GitHub and GitLab tokens as <c>service:deploy</c>, which also has an API key.</summary>
public abstract class Pipeline(string provider) : IAsyncLifetime
{
    public static readonly User Key = new("deploy", "ak_of_the_same_service_as_the_workloads");
    public static readonly User Root = User.Of("root@company.com", ["operator"]);
    public static readonly User Ann = User.Approver("ann@company.com");

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("approvals-runs-");
    private readonly LocalIssuer gitHub = new();
    private readonly LocalIssuer gitLab = new(LocalIssuer.GitLab);
    private string database = "";

    public Service Service { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        var keyFile = Path.Combine(folder.FullName, "key");
        await File.WriteAllTextAsync(keyFile, "a key file of the tests with more than 32 bytes");
        database = provider == "sqlite" ? PreparedDatabase.OnSqlite(folder.FullName) : await PreparedDatabase.OnPostgresAsync();
        var workloads = gitHub.Settings(Key.Name, "repository_id", PlatformClaims.RepositoryId, ["run_id"], "{actor}@company.com")
            .Concat(gitLab.Settings(Key.Name, "project_id", PlatformClaims.RepositoryId, ["pipeline_id"], index: 1));
        Service = new Service(provider, database,
        [
            ("PublicUrl", "https://approvals.company.com"), ("DataProtection:KeyFile", keyFile),
            ("Auth:ApiKeys:0:Key", Key.Token), ("Auth:ApiKeys:0:Name", Key.Name), ("Auth:ApiKeys:0:Roles:0", "requester"),
            .. workloads.Select(setting => (setting.Key, setting.Value!)),
        ]);
        var policy = new
        {
            approvers = new[] { "user:" + Ann.Name },
            audiences = new[] { "vault" },
            allowance = new { sameAs = new[] { "/target" }, uses = 10, forMs = 3_600_000 },
        };
        (await Service.SendAsync(Root, HttpMethod.Put, "/api/policies/deploy", policy)).Expect(201);
    }

    /// <summary>A GitHub job of a run that no other test uses.</summary>
    public User NewRun(string actor = "octocat", string gitRef = "refs/heads/main") =>
        GitHub(PlatformClaims.GitHub(Guid.NewGuid().ToString("N"), actor, gitRef));

    public User GitHub(JsonObject claims) => new(Key.Name, gitHub.Token(claims, lifetime: TimeSpan.FromHours(1)));

    public User GitLab(JsonObject claims) => new(Key.Name, gitLab.Token(claims, lifetime: TimeSpan.FromHours(1)));

    /// <summary>Searches every column of every table of a SQLite database.</summary>
    public async Task<IReadOnlyList<string>> TablesWithAsync(string text)
    {
        await using var connection = new SqliteConnection($"{database};Mode=ReadOnly;Pooling=False");
        var columns = await connection.QueryAsync<(string Table, string Column)>(
            "SELECT t.name, c.name FROM sqlite_schema t, pragma_table_info(t.name) c WHERE t.type = 'table'");
        var searches = columns.GroupBy(column => column.Table, column => $"instr(lower(\"{column.Column}\"), lower(@text))")
            .Select(table => $"SELECT '{table.Key}' FROM \"{table.Key}\" WHERE {string.Join(" OR ", table)}");
        return [.. await connection.QueryAsync<string>(string.Join(" UNION ", searches), new { text })];
    }

    public async Task DisposeAsync()
    {
        await Service.DisposeAsync();
        folder.Delete(recursive: true);
        gitHub.Dispose();
        gitLab.Dispose();
    }
}
