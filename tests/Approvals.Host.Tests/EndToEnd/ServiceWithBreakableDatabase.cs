using Approvals.Host.Tests.Support;
using Approvals.Testing;

namespace Approvals.Host.Tests.EndToEnd;

/// <summary>The whole service on a PostgreSQL database. Tests can break the connection between the two.</summary>
public sealed class ServiceWithBreakableDatabase : IAsyncLifetime
{
    public TcpLink Wire { get; private set; } = null!;

    public Service Service { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        var database = await PreparedDatabase.OnPostgresAsync();
        Wire = TcpLink.ToDatabase(database);
        Service = new Service("postgres", Wire.Over(database));
    }

    public async Task DisposeAsync()
    {
        await Service.DisposeAsync();
        await Wire.DisposeAsync();
    }
}
