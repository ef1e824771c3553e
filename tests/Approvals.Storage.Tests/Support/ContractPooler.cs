using Approvals.Testing;

namespace Approvals.Storage.Tests.Support;

/// <summary>Sends the contract tests through PgBouncer if <c>APPROVALS_PGBOUNCER</c> is set, as in the release tier.</summary>
internal static class ContractPooler
{
    private static readonly Lazy<Task<PgBouncer>> Shared = new(StartAsync);

    public static async Task<string> OverAsync(string connectionString) =>
        Environment.GetEnvironmentVariable("APPROVALS_PGBOUNCER") is { Length: > 0 }
            ? (await Shared.Value).Over(connectionString)
            : connectionString;

    private static async Task<PgBouncer> StartAsync()
    {
        // Idle connections to the databases of finished tests would use up max_connections.
        var bouncer = await PgBouncer.StartShippedAsync(await SharedPostgres.CreateDatabaseAsync(), "server_idle_timeout = 2");
        AppDomain.CurrentDomain.ProcessExit += (_, _) => bouncer.DisposeAsync().AsTask().GetAwaiter().GetResult();
        return bouncer;
    }
}
