using Approvals.Testing;

namespace Approvals.Cli.Tests.Support;

/// <summary>A server process with SQLite, which the tests of a class share.</summary>
public sealed class RealService : IAsyncLifetime
{
    private readonly ServerProcess server = new([ServerSettings.Development, .. ServerSettings.Common, ServerSettings.HighTimeLimits]);

    public RealService()
    {
        server.Set("Database:ConnectionString", $"Data Source={Path.Combine(Folder, "approvals.db")}");
        server.Set("PublicUrl", Url);
    }

    public string Url => server.Url;

    /// <summary>The environment in which the server runs, and in which its own commands find the same database.</summary>
    public IDictionary<string, string> Settings => server.Variables;

    public string Folder => server.Folder;

    public string Log => server.Output;

    public string Assembly { get; set; } = TestedPrograms.Server;

    /// <summary>Further settings of the server.</summary>
    public IReadOnlyDictionary<string, string?> MoreSettings { get; init; } = new Dictionary<string, string?>(StringComparer.Ordinal);

    public Task InitializeAsync() => StartAsync();

    public async Task DisposeAsync() => await server.DisposeAsync();

    public Task StartAsync()
    {
        server.Command = ["dotnet", Assembly, .. MoreSettings.Select(more => $"--{more.Key}={more.Value}")];
        return server.StartAsync();
    }

    public Task KillAsync() => server.KillAsync();
}
