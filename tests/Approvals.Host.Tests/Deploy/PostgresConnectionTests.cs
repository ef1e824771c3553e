using Approvals.Host.Tests.Operations;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Deploy;

/// <summary>The server and its commands connect to PostgreSQL as they do in a deployment.</summary>
[Trait("Tier", "Release")]
public sealed class PostgresConnectionTests : IDisposable
{
    private readonly Command command = new();

    public void Dispose() => command.Dispose();

    [Fact]
    public async Task Server_and_commands_work_through_PgBouncer_with_the_shipped_configuration()
    {
        var database = await SharedPostgres.CreateDatabaseAsync();
        await using var bouncer = await PgBouncer.StartShippedAsync(database);
        await using var site = BrowserTestHost.StartOn(bouncer.Over(database));
        using var visitor = site.Visitor();
        await Eventually.Async(async () => (await visitor.GetAsync("/health/ready")).Status == 200, because: "the server is not ready");
        using var rita = await site.SignedInAsync("rita@company.com");
        using var ann = await site.SignedInAsync("ann@company.com");

        var request = new { title = "Deploy", approvers = new[] { "user:ann@company.com" } };
        var id = (await rita.CallAsync(HttpMethod.Post, "/api/approvals", request)).Json.GetProperty("id").GetString();
        var vote = await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve", new { });

        vote.Json.GetProperty("status").GetString().ShouldBe("approved", vote.Text);
        UseDatabase(bouncer.Over(database));
        await command.SucceedAsync("dotnet", TestedPrograms.Server, "audit", "verify");
    }

    [Fact]
    public async Task Connecting_without_libgssapi_prints_no_error()
    {
        const string WithoutLibrary = """
            for library in /usr/lib/*/libgssapi_krb5.so.2; do
              [ ! -e "$library" ] || mount --bind /dev/null "$(realpath "$library")"
            done
            exec "$@"
            """;
        UseDatabase(await SharedPostgres.CreateDatabaseAsync());

        var output = await command.SucceedAsync(
            "unshare", "--mount", "bash", "-ec", WithoutLibrary, "bash", "dotnet", TestedPrograms.Server, "db", "migrate");

        output.ShouldNotContain("gssapi");
    }

    private void UseDatabase(string connectionString)
    {
        command.Environment["Database__Provider"] = "postgres";
        command.Environment["Database__ConnectionString"] = connectionString;
    }
}
