namespace Approvals.Host.Tests.Support.Services;

/// <summary>Nodes on one database, for many tests, which must not disturb each other.</summary>
public abstract class SharedServices : IAsyncLifetime
{
    public Service One { get; protected set; } = null!;

    /// <summary>The second node. With SQLite it is the same node as <see cref="One"/>, because SQLite has only one.</summary>
    public Service Two { get; protected set; } = null!;

    public abstract Task InitializeAsync();

    public async Task DisposeAsync()
    {
        if (Two != One)
            await Two.DisposeAsync();
        await One.DisposeAsync();
    }
}
