using Approvals.Testing;

namespace Approvals.Host.Tests.Support.Services;

public sealed class PostgresServices : SharedServices
{
    public string Database { get; private set; } = "";

    public override async Task InitializeAsync()
    {
        Database = await PreparedDatabase.OnPostgresAsync();
        (One, Two) = (new Service("postgres", Database), new Service("postgres", Database));
        _ = One.Client;
        _ = Two.Client;
    }
}
