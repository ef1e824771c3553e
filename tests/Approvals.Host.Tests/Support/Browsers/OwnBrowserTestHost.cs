namespace Approvals.Host.Tests.Support.Browsers;

/// <summary>One service for the tests of a single class.</summary>
public sealed class OwnBrowserTestHost : IAsyncLifetime
{
    public BrowserTestHost Site { get; } = BrowserTestHost.Start();

    public Task InitializeAsync() => Task.CompletedTask;

    public Task DisposeAsync() => Site.DisposeAsync().AsTask();
}
