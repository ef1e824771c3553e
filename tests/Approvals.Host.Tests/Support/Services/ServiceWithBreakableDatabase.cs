using Approvals.Actors;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Support.Services;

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
        // For 10 seconds after the start, a slow command also goes to a stand-in, which finds out whether a lost commit took effect.
        // These tests are about a settled cluster, where the outcome stays unknown.
        Service.Services.GetRequiredService<ActorOptions>().StandInAfter = TimeSpan.FromMinutes(10);
    }

    public async Task DisposeAsync()
    {
        await Service.DisposeAsync();
        await Wire.DisposeAsync();
    }
}
