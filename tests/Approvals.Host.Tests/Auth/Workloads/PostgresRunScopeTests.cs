namespace Approvals.Host.Tests.Auth.Workloads;

[Trait("Tier", "Exhaustive")]
[Trait("Gate", "Excluded")]
public sealed class PostgresRunScopeTests(PostgresRunScopeTests.OnPostgres pipeline)
    : RunScopeTests(pipeline), IClassFixture<PostgresRunScopeTests.OnPostgres>
{
    [Trait("Tier", "Exhaustive")]
    public sealed class OnPostgres() : Pipeline("postgres");
}
