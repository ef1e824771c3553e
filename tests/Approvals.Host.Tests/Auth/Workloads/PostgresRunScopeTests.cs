namespace Approvals.Host.Tests.Auth.Workloads;

[Trait("Tier", "Release")]
public sealed class PostgresRunScopeTests(PostgresRunScopeTests.OnPostgres pipeline)
    : RunScopeTests(pipeline), IClassFixture<PostgresRunScopeTests.OnPostgres>
{
    public sealed class OnPostgres() : Pipeline("postgres");
}
