using System.Reflection;
using Approvals.Testing;

namespace Approvals.Client.Tests.Support;

/// <summary>A server process with SQLite, which all tests of the collection share.</summary>
public sealed class ServiceProcess : IAsyncLifetime
{
    private readonly ServerProcess server = new(
        [.. ServerSettings.Common, ServerSettings.HighTimeLimits, ("Database:ConnectionString", "Data Source=approvals.db")]);

    public Uri Address => new(server.Url);

    public static string Metadata(string key) =>
        typeof(ServiceProcess).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(attribute => attribute.Key == key).Value!;

    public static string TokenOf(string name, params string[] roles) => Tokens.Create(name, roles, []);

    public ApprovalsClient ClientOf(string name, params string[] roles) => new(Address, TokenOf(name, roles));

    public Task InitializeAsync() => StartAsync();

    public async Task DisposeAsync() => await server.DisposeAsync();

    /// <inheritdoc cref="ServerProcess.StartAsync"/>
    public Task StartAsync() => server.StartAsync();

    /// <inheritdoc cref="ServerProcess.KillAsync"/>
    public Task KillAsync() => server.KillAsync();
}
