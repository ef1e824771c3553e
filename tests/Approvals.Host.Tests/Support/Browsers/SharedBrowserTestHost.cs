namespace Approvals.Host.Tests.Support.Browsers;

/// <summary>One service for the tests of many classes, which must not disturb each other.</summary>
public sealed class SharedBrowserTestHost : IAsyncDisposable, IDisposable
{
    /// <summary>An origin whose pages may call the API (CORS).</summary>
    public const string Portal = "https://portal.example.com";

    public SharedBrowserTestHost()
    {
        Running.ShouldBeNull($"Only one collection can have this fixture. Use {nameof(OwnBrowserTestHost)} for a single class.");
        Running = Site;
    }

    /// <summary>The site of the only collection that has this fixture.</summary>
    public static BrowserTestHost? Running { get; private set; }

    public BrowserTestHost Site { get; } = BrowserTestHost.Start(("Cors:Origins:0", Portal));

    public ValueTask DisposeAsync() => Site.DisposeAsync();

    public void Dispose() => DisposeAsync().AsTask().GetAwaiter().GetResult();
}
