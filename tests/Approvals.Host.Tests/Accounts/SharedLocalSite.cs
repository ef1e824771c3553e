namespace Approvals.Host.Tests.Accounts;

/// <summary>
/// Keeps one server with local accounts for each database, and starts it when a test first asks for it. A subclass has other settings.
/// </summary>
public class SharedLocalSite : IAsyncLifetime
{
    private readonly Dictionary<string, LocalSite> sites = new(StringComparer.Ordinal);

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        foreach (var site in sites.Values)
            await site.DisposeAsync();
    }

    /// <summary>The caller must not dispose the server.</summary>
    internal async Task<LocalSite> OnAsync(string provider)
    {
        if (sites.TryGetValue(provider, out var running))
            return running;

        var started = await StartServerAsync(provider);
        sites.Add(provider, started);
        return started;
    }

    private protected virtual Task<LocalSite> StartServerAsync(string provider) => LocalSite.StartAsync(provider);
}
